/// Whether a machine is on a hotpatch track, and what moves it on or off.
/// The lineage of KBs decides, never build numbers: two KBs of one build can have opposite effects.
package io.hotfleet.domain.track;
