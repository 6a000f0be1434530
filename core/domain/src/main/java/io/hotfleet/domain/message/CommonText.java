package io.hotfleet.domain.message;

/// Values, lists and punctuation, which all messages use. [Passages] formats the values.
public enum CommonText implements MessageCode {
    VERBATIM("{0}", "{0}"),
    ENGLISH("{0}", "{0}"),
    TIME("{0}", "{0}"),
    DURATION("{0}", "{0}"),
    NUMBER("{0}", "{0}"),
    /// The same text in English and in German, for what no pattern can express.
    BILINGUAL("{0}", "{0}"),
    JOINED("{0}", "{0}"),
    SPACED("{0} {1}", "{0} {1}"),
    EXPLAINED("{0}: {1}", "{0}: {1}"),
    BRACKETED("{0} ({1})", "{0} ({1})"),
    AND(" and ", " und "),
    OR(" or ", " oder "),
    AND_MORE("and {0} more", "und {0} weitere"),
    DAYS("{0} {0|day|days}", "{0} {0|Tag|Tage}"),
    HOURS("{0} {0|hour|hours}", "{0} {0|Stunde|Stunden}"),
    MINUTES("{0} {0|minute|minutes}", "{0} {0|Minute|Minuten}"),
    SECONDS("{0} {0|second|seconds}", "{0} {0|Sekunde|Sekunden}");

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    CommonText(String english, String german) {
        wording = new Wording(english, german);
    }

    @Override
    public Wording wording() {
        return wording;
    }
}
