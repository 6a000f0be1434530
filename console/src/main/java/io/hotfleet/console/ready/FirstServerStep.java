package io.hotfleet.console.ready;

/// The steps from a new fleet to one patched server, in their order. Each has the text `firstStep.NAME`.
public enum FirstServerStep {
    SERVER,
    ADDRESS,
    UPDATES,
    PACKAGE,
    ENROLMENT,
    SELF_TEST,
    FULL_MODE,
    FIRST_UPDATE
}
