package io.hotfleet.domain.message;

/// The steps that outside scripts do around an update.
public enum StepText implements MessageCode {
    // Waits
    STEPS_AWAITED("{0} waits for its steps before {1}", "{0} wartet vor {1} auf seine Schritte"),
    STEP_NOT_READY("the step {1} is not ready for {0} yet", "der Schritt {1} ist für {0} noch nicht bereit"),
    STEP_HAS_FAILED("the step {1} has failed for {0}", "der Schritt {1} ist für {0} fehlgeschlagen"),
    STEP_UNANSWERED("the step {1} got no answer for {0}", "der Schritt {1} wurde für {0} nicht beantwortet"),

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
