package io.hotfleet.cli.live;

import io.hotfleet.api.RolloutView;
import io.hotfleet.api.UndoPreview;
import io.hotfleet.cli.connection.JsonApi;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.terminal.Messages;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/// The preview of an undo, as text.
@NullMarked
final class UndoText {
    private static final int MACHINES_SHOWN = 20;

    private UndoText() {}

    static String path(RolloutView rollout, String kb) {
        return RolloutCommand.path(rollout) + "/updates/" + JsonApi.encode(kb) + "/undo";
    }

    static String consequence(UndoPreview preview) {
        if (preview.leftToOtherTool()) {
            return leftToOtherTool(preview.kb());
        }
        // The command reads a missing list as an empty one.
        List<String> cves = Objects.requireNonNullElse(preview.lostCves(), List.of());
        return "This blocks %s, and restarts at most %d %s to remove it"
                        .formatted(preview.kb(), preview.restarts(), preview.restarts() == 1 ? "machine" : "machines")
                + (preview.awaitingAgent() == 0
                        ? "."
                        : ", and %d more once their agent is updated.".formatted(preview.awaitingAgent()))
                + (preview.restarting().isEmpty()
                        ? ""
                        : " Each restarts in its maintenance window, and at once if that is open: %s."
                                .formatted(named(preview)))
                + " They lose its security fixes of %s (%s), and those of earlier months that only this update brought them."
                        .formatted(
                                preview.month(),
                                cves.isEmpty() ? "its CVEs have not been imported" : Deployment.some(cves))
                + (preview.exploitedCves().isEmpty()
                        ? ""
                        : " Known to be exploited: %s.".formatted(String.join(", ", preview.exploitedCves())));
    }

    static String leftToOtherTool(String kb) {
        return "This blocks %s, but removes nothing, because another tool installs this fleet's updates. Remove it with that tool or by hand."
                .formatted(kb);
    }

    private static String named(UndoPreview preview) {
        List<String> shown = preview.restarting().stream().limit(MACHINES_SHOWN).toList();
        int more = preview.restarts() - shown.size();
        return String.join(", ", shown) + (more > 0 ? " and %d more".formatted(more) : "");
    }

    /// An undo must not fail because its preview does.
    ///
    /// @return whether another tool has to remove the update
    static boolean warnOfKept(FleetApi fleet, RolloutView rollout, String kb) {
        try {
            UndoPreview preview = fleet.get(path(rollout, kb), UndoPreview.class);
            preview.keptOn().stream()
                    .limit(MACHINES_SHOWN)
                    .forEach(one -> Messages.print("not removed: " + Terminal.message(one.message())));
            if (preview.kept() > MACHINES_SHOWN) {
                Messages.print("%d machines keep the update; --dry-run says why".formatted(preview.kept()));
            }
            return preview.leftToOtherTool();
        } catch (Failure unavailable) {
            Messages.print("it is unknown which machines keep the update: " + unavailable.getMessage());
            return false;
        }
    }

    static void printKept(UndoPreview preview) {
        Table table = new Table("NOT REMOVED FROM", "REASON");
        preview.keptOn().stream()
                .limit(MACHINES_SHOWN)
                .forEach(one -> table.add(one.machine(), Terminal.message(one.message())));
        table.printIfAny();
        if (preview.kept() > MACHINES_SHOWN) {
            Terminal.line("%d machines keep the update; --json lists up to 1,000.".formatted(preview.kept()));
        }
    }
}
