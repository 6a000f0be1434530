package io.hotfleet.report.section;

import static io.hotfleet.report.wording.Language.tr;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.LateMachines;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.TimeText;
import io.hotfleet.report.wording.Language;
import io.hotfleet.report.wording.Words;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Missed deadlines in words, for plans, rehearsals, the console and messages.
@NullMarked
public final class LateWords {
    private static final int GROUPS_MAX = 200;
    private static final int NAMES_MAX = 200;

    private LateWords() {}

    /// The update, its deadline and the cause, without the machines.
    public static String sentence(LateMachines group, Language language, ZoneId zone) {
        return language.render(() -> sentence(group, zone));
    }

    private static String sentence(LateMachines group, ZoneId zone) {
        String month = Words.period(group.month(), group.month());
        String update = group.kb() == null
                ? tr("Update of %s", month)
                : group.kb().startsWith(Release.FORECAST_PREFIX) ? tr("Expected .NET update of %s", month) : group.kb();
        String exploited = group.exploitedCve() == null ? "" : " " + tr("(%s is exploited)", group.exploitedCve());
        String reason = group.reason() == null
                ? ""
                : " (" + Language.text(Message.beside(group.reason(), group.message()), zone) + ")";
        return tr(
                        "%s for %s, due %s: %s.",
                        update, group.product(), time(group.due(), zone) + exploited, cause(group) + reason)
                + (group.installed() == null ? "" : " " + tr("Expected by %s.", time(group.installed(), zone)));
    }

    /// The names, up to a limit.
    public static String names(LateMachines group, Language language) {
        return language.render(() -> names(group.machines()));
    }

    private static String names(List<String> all) {
        return Words.names(all, NAMES_MAX);
    }

    public static String verdict(List<LateMachines> late) {
        return late.isEmpty()
                ? tr("No deadline is missed in this period.")
                : tr(
                        "Not on time for a deadline: %s.",
                        Words.servers(LateMachines.names(late).size()));
    }

    /// @param late null if the policy has no deadline
    public static Optional<Section> section(@Nullable List<LateMachines> late, ZoneId zone) {
        if (late == null) {
            return Optional.empty();
        }
        List<Section.Block> blocks = new ArrayList<>(List.of(new Section.Paragraph(verdict(late))));
        if (!late.isEmpty()) {
            blocks.add(Section.Bullets.of(late.stream()
                    .limit(GROUPS_MAX)
                    .map(group -> sentence(group, zone) + " " + tr("Servers") + ": " + names(group.machines()))
                    .toList()));
        }
        if (late.size() > GROUPS_MAX
                || late.stream().anyMatch(group -> group.machines().size() > NAMES_MAX)) {
            blocks.add(new Section.Paragraph(tr("This list is shortened. JSON has all of it.")));
        }
        return Optional.of(new Section("deadlines", tr("Deadlines"), blocks));
    }

    private static String cause(LateMachines group) {
        return switch (group.cause()) {
            case WINDOW -> tr("waiting for the maintenance window");
            case EARLIER_RINGS -> tr("waiting for earlier rings or batches and their soaks");
            case TURN -> tr("still installing, or waiting for cluster peers or related servers");
            case HELD -> tr("held back");
            case NOT_OFFERED -> tr("the policy or the update source withholds it");
            case NOT_IMPORTED -> tr("it has not been imported into the catalogue");
            case NEXT_RESTART -> tr("waiting for the next update with a restart");
            case INSTALLED_UNKNOWN -> tr("it is unknown whether it is installed");
            case BEFORE_START -> tr("missing since before the rehearsal");
        };
    }

    private static String time(String instant, ZoneId zone) {
        return TimeText.of(Instant.parse(instant), Language.locale(), zone);
    }
}
