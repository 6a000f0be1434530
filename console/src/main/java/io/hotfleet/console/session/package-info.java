/// Who looks: a token in a cookie, taken from a one-time link, a form or an identity provider, and sent along with
/// every call to the services, which judge it. The console itself keeps nothing.
package io.hotfleet.console.session;
