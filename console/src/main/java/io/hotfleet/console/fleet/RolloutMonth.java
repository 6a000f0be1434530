package io.hotfleet.console.fleet;

import io.hotfleet.api.RolloutView;
import io.hotfleet.domain.fleet.ActionKind;
import io.quarkus.qute.TemplateExtension;
import java.time.YearMonth;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The rollouts of one fleet and month, which pages show as one row.
@NullMarked
public record RolloutMonth(String fleet, YearMonth month, List<RolloutView> rollouts) {
    private static final int CHART_RELOADS_MAX = 10;

    /// In the order of their first rollouts.
    @TemplateExtension
    static List<RolloutMonth> byMonth(List<RolloutView> all) {
        return all.stream()
                .collect(Collectors.groupingBy(
                        one -> List.of(one.fleet(), one.month()), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(same -> new RolloutMonth(
                        same.getFirst().fleet(), same.getFirst().month(), same))
                .toList();
    }

    public boolean ended() {
        return rollouts.stream().allMatch(RolloutView::ended);
    }

    public int machines() {
        return monthly().mapToInt(RolloutView::machines).sum();
    }

    public int done() {
        return monthly()
                .filter(one -> one.undo() == null)
                .mapToInt(RolloutView::done)
                .sum();
    }

    public int unhealthy() {
        return rollouts.stream().mapToInt(RolloutView::unhealthy).sum();
    }

    /// The chart reads every machine, so a page that polls loads it again only when this changes.
    public int chartRevision() {
        return CHART_RELOADS_MAX * done() / Math.max(1, machines());
    }

    /// What can be decided for several products at once.
    public List<String> actions() {
        List<RolloutView> open =
                monthly().filter(one -> !one.ended() && !one.wasUndone()).toList();
        return Stream.of(ActionKind.APPROVE, ActionKind.PAUSE, ActionKind.RESUME)
                .filter(action -> open.size() > 1 && open.stream().anyMatch(one -> one.offers(action)))
                .map(action -> action.name().toLowerCase(Locale.ROOT))
                .toList();
    }

    /// An out-of-band release is for machines that the month's own rollouts count already.
    private Stream<RolloutView> monthly() {
        return rollouts.stream()
                .filter(one -> one.kb() == null || rollouts.stream().anyMatch(one::continues));
    }
}
