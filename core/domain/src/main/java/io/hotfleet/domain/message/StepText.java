package io.hotfleet.domain.message;

/// The steps that outside scripts do around an update.
public enum StepText implements MessageCode {
    // Waits
    STEPS_AWAITED("{0} waits for its steps before {1}", "{0} wartet vor {1} auf seine Schritte"),
    STEP_NOT_READY("the step {1} is not ready for {0} yet", "der Schritt {1} ist für {0} noch nicht bereit"),
    STEP_HAS_FAILED("the step {1} has failed for {0}", "der Schritt {1} ist für {0} fehlgeschlagen"),
    STEP_UNANSWERED("the step {1} got no answer for {0}", "der Schritt {1} wurde für {0} nicht beantwortet"),

    // Problems
    TITLE_STEP_FAILED("{0} {0|server waits|servers wait} for a step", "{0} Server {0|wartet|warten} auf einen Schritt"),
    CAUSE_STEP_FAILED(
            "The update is deferred, because the step {0} fails, gets no answer or is never ready.",
            "Das Update ist zurückgestellt, weil der Schritt {0} fehlschlägt, nicht beantwortet wird oder nie bereit ist."),
    DO_REPAIR_STEP(
            "Check that the step's script runs, and read its log. To update a server without the step, skip the step for that server.",
            "Prüfen Sie, ob das Skript des Schritts läuft, und lesen Sie sein Protokoll. Um einen Server ohne den Schritt zu aktualisieren, überspringen Sie den Schritt für diesen Server."),
    TITLE_STEP_OVERDUE(
            "A step has not been undone for {0} {0|server|servers}",
            "Ein Schritt wurde für {0} Server nicht zurückgenommen"),
    CAUSE_STEP_OVERDUE(
            "The clean-up of the step {0} is overdue, so a snapshot may be growing or the monitoring may still be silent.",
            "Das Aufräumen nach dem Schritt {0} ist überfällig. Möglicherweise wächst ein Snapshot, oder die Überwachung ist noch stumm."),
    DO_CLEAN_UP_STEP(
            "Check that the step's script runs, and read its log. If you have cleaned up by hand, skip the clean-up for that server.",
            "Prüfen Sie, ob das Skript des Schritts läuft, und lesen Sie sein Protokoll. Falls Sie von Hand aufgeräumt haben, überspringen Sie das Aufräumen für diesen Server."),
    ANSWER_MISSING("no answer", "keine Antwort"),
    ANSWER_NOT_YET("not ready", "nicht bereit"),
    ANSWER_FAILED("failed", "fehlgeschlagen"),
    STEP_KEPT("kept from the step {0}: {1}", "erhalten aus dem Schritt {0}: {1}"),

    // Settings
    STEP_TAKES("takes {0}", "dauert {0}"),
    STEP_KEEPS("kept for {0}", "bleibt {0} bestehen"),
    STEP_CONTINUES("continues without an answer", "fährt ohne Antwort fort");

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    StepText(String english, String german) {
        wording = new Wording(english, german);
    }

    @Override
    public Wording wording() {
        return wording;
    }
}
