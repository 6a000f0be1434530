package io.hotfleet.domain.message;

import org.jspecify.annotations.NullMarked;

/// What concerns a machine whose own reports contradict what the fleet has on record.
@NullMarked
public enum ClaimText implements MessageCode {
    TITLE_CLUSTER_CLAIMED(
            "{0} {0|machine reports|machines report} a cluster membership that is not on record",
            "{0} {0|Computer meldet|Computer melden} eine Clustermitgliedschaft, die nicht eingetragen ist"),
    CAUSE_CLUSTER_CLAIMED(
            "Their agents name the failover cluster {0}. Stand-alone machines that name it restart one at a time, and only while its declared nodes are up and idle, but Hotfleet does not count their votes.",
            "Ihre Agenten nennen den Failovercluster {0}. Eigenständige Server, die ihn nennen, starten nacheinander neu, und nur solange seine eingetragenen Knoten laufen und nicht aktualisiert werden. Ihre Stimmen zählt Hotfleet aber nicht."),
    DO_RECORD_CLUSTER(
            "Record them as its nodes, or dismiss the claim if they are none. A new cluster needs its witness.",
            "Tragen Sie sie als seine Knoten ein, oder verwerfen Sie die Angabe, wenn sie keine sind. Ein neuer Cluster braucht seinen Zeugen."),
    TITLE_PRODUCT_CLAIMED(
            "{0} {0|machine reports|machines report} another version of Windows",
            "{0} {0|Computer meldet|Computer melden} eine andere Windows-Version"),
    CAUSE_PRODUCT_CLAIMED(
            "Their agents report {0}, and they get that product's updates only once it is on record.",
            "Ihre Agenten melden {0}, und die Updates dieses Produkts erhalten sie erst, wenn es eingetragen ist."),
    DO_RECORD_PRODUCT(
            "Record the product. They keep their history and their agents.",
            "Tragen Sie das Produkt ein. Verlauf und Agenten bleiben erhalten."),
    TITLE_OUTSIDE_CLUSTER(
            "{0} {0|node has|nodes have} left {0|its|their} cluster",
            "{0} Knoten {0|hat seinen|haben ihren} Cluster verlassen"),
    CAUSE_OUTSIDE_CLUSTER(
            "Windows runs, but the Cluster service is stopped or does not respond. Related machines do not restart meanwhile.",
            "Windows läuft, aber der Clusterdienst ist beendet oder antwortet nicht. Verbundene Server starten so lange nicht neu."),
    DO_START_CLUSTER_SERVICE(
            "Run Start-ClusterNode on the machine, and read the cluster's log if it stops again.",
            "Führen Sie Start-ClusterNode auf dem Computer aus, und lesen Sie das Clusterprotokoll, falls der Dienst erneut endet."),
    TITLE_HOTPATCH_UNCONFIRMED(
            "{0} {0|machine|machines} may have lost {0|its|their} hotpatch",
            "{0} Computer {0|hat seinen|haben ihren} Hotpatch womöglich verloren"),
    CAUSE_HOTPATCH_UNCONFIRMED(
            "VBS no longer runs, so it is unknown whether the installed hotpatch is in effect.",
            "VBS läuft nicht mehr; daher ist unbekannt, ob der installierte Hotpatch wirkt."),
    DO_RESTORE_VBS(
            "Get VBS running again, or install the month's cumulative update. Otherwise the next month's update ends this.",
            "Bringen Sie VBS wieder zum Laufen, oder installieren Sie das kumulative Update des Monats. Andernfalls endet dies mit dem Update des nächsten Monats."),
    LABEL_RECORD_CLAIMS("Record", "Eintragen"),
    WHEN_RECORD_CLAIMS("If the machines are right", "Wenn die Angabe der Computer stimmt"),
    LABEL_DISMISS_CLAIMS("Dismiss", "Verwerfen"),
    WHEN_DISMISS_CLAIMS("If they are not nodes of that cluster", "Wenn sie keine Knoten dieses Clusters sind");

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    ClaimText(String english, String german) {
        wording = new Wording(english, german);
    }

    @Override
    public Wording wording() {
        return wording;
    }
}
