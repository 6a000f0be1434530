package io.hotfleet.domain.message;

/// How many days a fleet needs until it is protected, and the choice between the two paces.
public enum PaceText implements MessageCode {
    PACE_ALL_PROTECTED(
            "Half of the servers that need the update are protected {0} {0|day|days} after its release, and all after {1} {1|day|days}.",
            "Die Hälfte der Server, die das Update brauchen, ist {0} {0|Tag|Tage} nach der Veröffentlichung geschützt, alle nach {1} {1|Tag|Tagen}."),
    PACE_NOT_PLANNED(
            "The time until all servers are protected is unknown, because the plan took too long to compute.",
            "Die Zeit, bis alle Server geschützt sind, ist unbekannt, weil die Berechnung des Plans zu lange dauerte."),
    PACE_ENTITLEMENTS_MISSING(
            "These figures are provisional, because the hotpatch entitlements of some servers have not arrived.",
            "Diese Zahlen sind vorläufig, weil die Hotpatch-Berechtigungen einiger Server noch fehlen."),
    PACE_HALF_PROTECTED(
            "Half of the servers that need the update are protected {0} {0|day|days} after its release; some have no time yet.",
            "Die Hälfte der Server, die das Update brauchen, ist {0} {0|Tag|Tage} nach der Veröffentlichung geschützt; einige haben noch keinen Termin."),
    PACE_UNKNOWN(
            "Most servers that need the update have no time yet, usually because facts about them are missing. The plan gives the reasons.",
            "Die meisten Server, die das Update brauchen, haben noch keinen Termin, meist weil Angaben zu ihnen fehlen. Der Plan nennt die Gründe."),
    PACE_WINDOW(
            "a wait of {0} {0|day|days} for the maintenance window of {1} in ring {2}",
            "{0} {0|Tag|Tage} Warten auf das Wartungsfenster von {1} in Ring {2}"),
    PACE_SOAK("a wait of {0} {0|day|days} for the soak of ring {1}", "{0} {0|Tag|Tage} Beobachtungszeit von Ring {1}"),
    PACE_FREEZE(
            "a wait of {0} {0|day|days} for the end of the freeze {1}",
            "{0} {0|Tag|Tage} Warten auf das Ende der Sperrzeit {1}"),
    PACE_WAIT("a wait of {0} {0|day|days} before {1} in ring {2}", "{0} {0|Tag|Tage} Warten vor {1} in Ring {2}"),
    PACE_CAREFUL("Careful", "Vorsichtig"),
    PACE_PROMPT("Prompt", "Zügig"),
    PACE_HOTPATCH_MONTH("In a month with hotpatches ({0})", "In einem Monat mit Hotpatches ({0})"),
    PACE_RESTART_MONTH("In a month with restarts ({0})", "In einem Monat mit Neustarts ({0})"),
    PACE_PILOTS_AHEAD("The pilots run {0} {0|day|days} ahead.", "Die Piloten haben {0} {0|Tag|Tage} Vorsprung."),
    PACE_OWN_WINDOWS(
            "Every server is updated only in its own maintenance window.",
            "Jeder Server wird nur in seinem eigenen Wartungsfenster aktualisiert."),
    PACE_HOTPATCH_WINDOW(
            "Hotpatches, which need no restart, are also installed in the window {0}.",
            "Hotpatches, die keinen Neustart brauchen, werden auch im Wartungsfenster {0} installiert."),
    PACE_EXTRA_WINDOW(
            "These pilots of ring {0} are also updated and restarted in the window {1}: {2}.",
            "Diese Piloten aus Ring {0} werden auch im Wartungsfenster {1} aktualisiert und neu gestartet: {2}."),
    PACE_WHOLE_ROLES(
            "Those are all servers of {0}, so such a role can be down in that window. To prevent that, move one of each to a later ring.",
            "Das sind alle Server von {0}; eine solche Rolle kann daher in diesem Wartungsfenster ausfallen. Um das zu verhindern, verschieben Sie je einen in einen späteren Ring."),
    PACE_GIVES_UP(
            "A fault that takes longer to show than the pilots run ahead reaches the other servers too.",
            "Ein Fehler, der sich erst nach dem Vorsprung der Piloten zeigt, erreicht auch die übrigen Server.");

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    PaceText(String english, String german) {
        wording = new Wording(english, german);
    }

    @Override
    public Wording wording() {
        return wording;
    }
}
