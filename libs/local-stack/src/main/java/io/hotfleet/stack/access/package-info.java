/// The key that signs a stack's tokens, and the tokens that were made with it: who has them, until when, and which were
/// taken back.
package io.hotfleet.stack.access;
