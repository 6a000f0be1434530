package io.hotfleet.domain.message;

import org.jspecify.annotations.NullMarked;

/// What concerns a host of virtual machines, and the guests that go down with it.
@NullMarked
public enum HostText implements MessageCode {
    HOST_RESTARTS(
            "the host of {0} has not completed its restart",
            "der Host von {0} hat seinen Neustart nicht abgeschlossen"),
    HOST_IS_DOWN("the host of {0} is down", "der Host von {0} ist offline"),
    GUEST_NOT_BACK("{0} is not back from its host's restart", "{0} ist vom Neustart seines Hosts nicht zurück"),
    GUEST_IS_UPDATED("its guest {0} is being updated", "sein Gast {0} wird gerade aktualisiert"),
    GUEST_OVERRUNS(
            "its guest {0} is still being updated, and takes longer than expected",
            "sein Gast {0} wird noch aktualisiert und braucht länger als erwartet"),
    TITLE_GUEST_OVERDUE(
            "{0} {0|guest delays its host|guests delay their hosts}",
            "{0} {0|Gast hält seinen Host|Gäste halten ihre Hosts} auf"),
    CAUSE_GUEST_OVERDUE(
            "The update takes longer than expected. The agent is still at work, so the host does not restart.",
            "Das Update dauert länger als erwartet. Der Agent arbeitet noch, deshalb startet der Host nicht neu."),
    DO_AWAIT_GUEST(
            "Check the machine, and wait if it makes progress.",
            "Prüfen Sie den Computer, und warten Sie, wenn er vorankommt."),
    LABEL_RELEASE_HOSTS("Let the host restart", "Host neu starten lassen"),
    WHEN_RELEASE_HOSTS(
            "To let the host restart and interrupt the update, accept the guest",
            "Damit der Host neu startet und das Update unterbricht, akzeptieren Sie den Gast"),
    HOSTS_WAIT("{0} {1|waits|wait} for it", "{0} {1|wartet|warten} auf ihn"),
    GUEST_STOPPED("the host of {0} reports it as stopped", "der Host von {0} meldet ihn als angehalten"),
    GUEST_LACKS_WITNESS(
            "the witness of {0} is not online, and its node {1} runs on this host",
            "der Zeuge von {0} ist nicht online, und der Knoten {1} läuft auf diesem Host"),
    PEER_OF_GUEST_PAUSED(
            "{0} is paused, and another node of {1} runs on this host",
            "{0} ist angehalten, und ein anderer Knoten von {1} läuft auf diesem Host"),
    IS_THE_HOST("it is the host of this machine", "er ist der Host dieses Computers"),
    SHARES_SERVICE("both restarts affect {0}", "beide Neustarts betreffen {0}"),
    SHARES_ORDER(
            "the two restarts take down both sides of an order",
            "die beiden Neustarts betreffen beide Seiten einer Reihenfolge"),
    GUEST_IS_HELD("the guest {0} would go down with {1}", "der Gast {0} würde mit {1} ausfallen"),
    RESTART_STOPS_SERVICES("a restart of the host {0} would stop {1}", "ein Neustart des Hosts {0} würde {1} stoppen"),
    HOST_SLOT_TOO_OLD(
            "{0} has held its slot for more than {1} hours, and the partners of its guests no longer wait for it",
            "{0} hält seine Neustartfreigabe seit mehr als {1} Stunden, und die Partner seiner Gäste warten nicht mehr auf ihn"),
    GUESTS_GO_DOWN(
            "{0} {0|guest goes|guests go} down with {1}: {2}", "{0} {0|Gast fällt|Gäste fallen} mit {1} aus: {2}"),
    GUESTS_OUTSIDE_WINDOW("That is outside the windows of {0}.", "Das liegt außerhalb der Wartungsfenster von {0}."),
    LOSES_GUESTS("no host's restart waits any more for {0}", "kein Neustart eines Hosts wartet mehr auf {0}"),
    TITLE_HOST_HELD(
            "{0} {0|host|hosts} cannot restart without stopping a service",
            "{0} {0|Host kann|Hosts können} nicht neu starten, ohne einen Dienst zu stoppen"),
    CAUSE_HOST_HELD(
            "A service cannot do without the members that run on one host. Such a host gets no update that needs a restart, and so no Windows update at all from the next baseline on.",
            "Ein Dienst kann auf die Mitglieder, die auf einem Host laufen, nicht verzichten. Ein solcher Host erhält kein Update mit Neustart und damit ab der nächsten Baseline gar kein Windows-Update mehr."),
    DO_MOVE_GUEST(
            "Move a member to another host, or give a cluster of two nodes a witness. If the service may stop for the restart, add it to allowOutages in the policy.",
            "Verschieben Sie ein Mitglied auf einen anderen Host, oder geben Sie einem Cluster mit zwei Knoten einen Zeugen. Wenn der Dienst für den Neustart ausfallen darf, tragen Sie ihn in der Richtlinie unter allowOutages ein."),
    EFFECT_ENDANGERED(
            "{0} then stops if {1|this machine fails|one of these machines fails}: {2}",
            "{0} fällt danach aus, wenn {1|dieser Computer|einer dieser Computer} ausfällt: {2}"),
    EFFECT_CURED(
            "One failure then no longer stops {0}, as far as the hosts are known",
            "Ein Ausfall stoppt {0} danach nicht mehr, soweit die Hosts bekannt sind"),
    CAUSE_GUEST_NOT_BACK(
            "They went down with their host, and have not returned although the host has.",
            "Sie sind mit ihrem Host ausgefallen und nicht zurückgekehrt, obwohl der Host wieder läuft."),
    DO_START_GUEST(
            "Start them on their host, and check their automatic start action.",
            "Starten Sie sie auf ihrem Host, und prüfen Sie ihre automatische Startaktion.");

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    HostText(String english, String german) {
        wording = new Wording(english, german);
    }

    @Override
    public Wording wording() {
        return wording;
    }
}
