package io.hotfleet.domain.message;

import org.jspecify.annotations.NullMarked;

/// The label of each action, and when to choose it. The arguments are its KB and its month.
@NullMarked
public enum ActionText implements MessageCode {
    ACTION_COMMAND("{0}: '{1}'.", "{0}: „{1}“."),
    LABEL_UNDO("Undo: {0}", "Zurücknehmen: {0}"),
    WHEN_UNDO(
            "If {0} is the cause, block and remove it; each machine that has it restarts once, in its maintenance window, unless a fix replaces it first",
            "Wenn {0} die Ursache ist, blockieren und entfernen Sie es; jeder Computer, der es hat, startet in seinem Wartungsfenster einmal neu, sofern nicht vorher eine Korrektur es ersetzt"),
    LABEL_UNDO_NOW("Remove now: {0}", "Jetzt entfernen: {0}"),
    WHEN_UNDO_NOW(
            "If it cannot wait for the maintenance windows, remove {0} now, with a restart",
            "Wenn es nicht bis zum Wartungsfenster warten kann, entfernen Sie {0} sofort mit einem Neustart"),
    LABEL_BLOCK("Block {0}", "{0} blockieren"),
    WHEN_BLOCK(
            "To keep {0} from further machines without removing it, block it",
            "Um {0} von weiteren Computern fernzuhalten, ohne es zu entfernen, blockieren Sie es"),
    LABEL_PAUSE_MONTH("Pause all products", "Alle Produkte anhalten"),
    WHEN_PAUSE_MONTH(
            "If the month's other products may have the same fault, pause them",
            "Wenn die anderen Produkte des Monats denselben Fehler haben können, halten Sie sie an"),
    LABEL_APPROVE("Approve", "Genehmigen"),
    WHEN_APPROVE(
            "To let machines install the update in their maintenance windows, approve it",
            "Damit die Computer das Update in ihren Wartungsfenstern installieren, genehmigen Sie es"),
    LABEL_APPROVE_MONTH("Approve all products", "Alle Produkte genehmigen"),
    WHEN_APPROVE_MONTH(
            "Approve the month's update for all products", "Genehmigen Sie das Update des Monats für alle Produkte"),
    LABEL_DISMISS("Dismiss finding", "Befund verwerfen"),
    WHEN_DISMISS("If the finding is harmless, dismiss it", "Wenn der Befund harmlos ist, verwerfen Sie ihn"),
    LABEL_ACCEPT("Accept machines", "Computer akzeptieren"),
    WHEN_ACCEPT(
            "If the update is not the cause, accept the machines, so that the others can continue",
            "Wenn das Update nicht die Ursache ist, akzeptieren Sie die Computer, damit die anderen fortfahren können"),
    LABEL_RESUME("Resume", "Fortsetzen"),
    WHEN_RESUME(
            "If you trust the update, resume the rollout; this accepts any failures and harm so far",
            "Wenn Sie dem Update vertrauen, setzen Sie den Rollout fort; etwaige Vorfälle werden damit akzeptiert"),
    LABEL_RESTART("Start again", "Erneut starten"),
    WHEN_RESTART(
            "If you trust the update again, start the rollout with its first ring",
            "Wenn Sie dem Update wieder vertrauen, starten Sie den Rollout mit dem ersten Ring"),
    LABEL_PAUSE("Pause", "Anhalten"),
    WHEN_PAUSE(
            "To let no further machine start the update, pause the rollout",
            "Damit kein weiterer Computer das Update beginnt, halten Sie den Rollout an"),
    LABEL_ABORT("Abort", "Rollout abbrechen"),
    WHEN_ABORT("To end the rollout permanently, abort it", "Um den Rollout endgültig zu beenden, brechen Sie ihn ab"),
    LABEL_EXPEDITE("Expedite", "Beschleunigen"),
    WHEN_EXPEDITE(
            "To shorten the soaks and install hotpatches outside the windows, expedite the rollout",
            "Um Beobachtungszeiten zu verkürzen und Hotpatches außerhalb der Wartungsfenster zu installieren, beschleunigen Sie den Rollout"),
    LABEL_CANCEL_EXPEDITE("Stop expediting", "Nicht mehr beschleunigen"),
    WHEN_CANCEL_EXPEDITE(
            "Return to the usual soaks and maintenance windows",
            "Kehren Sie zu den üblichen Beobachtungszeiten und Wartungsfenstern zurück"),
    LABEL_SKIP("Skip machines", "Computer überspringen"),
    WHEN_SKIP(
            "To keep the update from some machines, skip them",
            "Um das Update von einzelnen Computern fernzuhalten, überspringen Sie diese"),
    LABEL_OFFER("Offer again", "Erneut anbieten"),
    WHEN_OFFER(
            "Once the machines are repaired, offer the update again",
            "Sobald die Computer repariert sind, bieten Sie das Update erneut an"),
    LABEL_RESTART_MACHINES("Restart now", "Jetzt neu starten"),
    WHEN_RESTART_MACHINES("Request that restart", "Fordern Sie diesen Neustart an"),
    WHEN_FINISH_RESTART(
            "If it cannot wait for that window, finish the update now",
            "Wenn es nicht bis zu diesem Fenster warten kann, schließen Sie das Update jetzt ab"),
    LABEL_ACCEPT_KNOWN_ISSUE("Install {0} anyway", "{0} trotzdem installieren"),
    WHEN_ACCEPT_KNOWN_ISSUE(
            "If the issue does not matter to you, add {0} to the policy’s acceptKnownIssues",
            "Wenn das Problem für Sie keine Rolle spielt, tragen Sie {0} in der Richtlinie unter acceptKnownIssues ein"),
    LABEL_RESUME_FLEET("Resume fleet", "Flotte fortsetzen"),
    WHEN_RESUME_FLEET(
            "When machines may be updated again, resume the fleet",
            "Sobald Computer wieder aktualisiert werden dürfen, setzen Sie die Flotte fort"),
    LABEL_CHANGE_WINDOW("Change the window", "Wartungsfenster ändern"),
    WHEN_CHANGE_WINDOW(
            "Change the window, and preview the effect",
            "Ändern Sie das Wartungsfenster, und prüfen Sie die Auswirkung"),
    LABEL_SHOW_HOLDS("Show holds", "Sperren anzeigen"),
    WHEN_SHOW_HOLDS("List the holds", "Zeigen Sie die Sperren an"),
    LABEL_DECLINE_GROUP("Decline the group", "Gruppe ablehnen"),
    WHEN_DECLINE_GROUP(
            "To decline the group, remove it under Services, or from your files",
            "Um die Gruppe abzulehnen, entfernen Sie sie unter Dienste oder aus Ihren Dateien"),
    LABEL_SHOW_BLOCKS("Show blocks", "Blockierungen anzeigen"),
    WHEN_SHOW_BLOCKS("List the blocked updates", "Zeigen Sie die blockierten Updates an");

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    ActionText(String english, String german) {
        wording = new Wording(english, german);
    }

    @Override
    public Wording wording() {
        return wording;
    }
}
