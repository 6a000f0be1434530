package io.hotfleet.domain.message;

import org.jspecify.annotations.NullMarked;

/// The outages of applications in plans, previews and scenarios.
@NullMarked
public enum ApplicationOutageText implements MessageCode {
    APP_OUTAGES_TITLE("Outages of applications", "Ausfälle von Anwendungen"),
    APP_OUTAGES_APPLICATION("Application", "Anwendung"),
    APP_OUTAGES_FROM("From", "Beginn"),
    APP_OUTAGES_LENGTH("Length", "Dauer"),
    APP_OUTAGES_CAUSES("Caused by", "Ursache"),
    APP_OUTAGES_INTERRUPTED("Interrupted", "Unterbrochen"),
    APP_OUTAGES_SHORTENED(
            "The first {0} of {1} outages. JSON has all of them.",
            "Die ersten {0} von {1} Ausfällen. JSON enthält alle."),
    APP_OUTAGES_PLANNED(
            "The restarts stop {0} {0|application|applications}: {1}.",
            "Die Neustarts stoppen {0} {0|Anwendung|Anwendungen}: {1}."),
    EFFECT_APP_DOWN(
            "The application {0} is down from {1}, for {2}. Restarting: {3}",
            "Die Anwendung {0} fällt am {1} aus (Dauer: {2}). Neustart von: {3}"),
    EFFECT_APP_DOWN_OFTEN(
            "The application {0} is down {1} times from {2}, for {3} in all. Restarting: {4}",
            "Die Anwendung {0} fällt ab dem {2} {1}-mal aus (insgesamt: {3}). Neustart von: {4}"),
    EFFECT_MORE_APPS_DOWN(
            "{0} more {0|application has|applications have} an outage that is new or has moved: {1}",
            "{0} weitere {0|Anwendung hat|Anwendungen haben} einen neuen oder verschobenen Ausfall: {1}"),
    SCENARIO_COUNTS_APP_MINUTES(
            "minutes in which an application did not serve", "Minuten, in denen eine Anwendung ausfiel"),
    SCENARIO_COUNTS_NOT_RECONNECTED(
            "interruptions that were not ended that night", "Unterbrechungen, die nicht in derselben Nacht endeten"),
    SCENARIO_APP_DOWN(
            "the application {0} was down from {1}, for {2}", "die Anwendung {0} fiel am {1} aus (Dauer: {2})"),
    SCENARIO_APP_CAUSES("the downtime of {0}", "die Ausfallzeit von {0}"),
    SCENARIO_NOT_RECONNECTED(
            "{0} of the application {1} was interrupted by {2} at {3}, and neither restarted nor ran a reconnect script in that night",
            "{0} aus der Anwendung {1} wurde am {3} durch {2} unterbrochen, und in derselben Nacht folgte weder ein Neustart noch ein Skript zum Wiederverbinden"),
    STORY_RECONNECTED("{0} ran its reconnect script", "{0} führte sein Skript zum Wiederverbinden aus");

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    ApplicationOutageText(String english, String german) {
        wording = new Wording(english, german);
    }

    @Override
    public Wording wording() {
        return wording;
    }
}
