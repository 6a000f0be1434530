package io.hotfleet.report.rehearsal;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.hotfleet.domain.cluster.ClusterLoss;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.eligibility.Step;
import io.hotfleet.domain.eligibility.Target;
import io.hotfleet.domain.fleet.LateMachines;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.pricing.Meter;
import io.hotfleet.report.wording.Language;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The result of a rehearsal: the contract that text, JSON, CSV and page all show.
///
/// Counts and minutes are whole, hours and days have one decimal, money two: the records round exact sums when they are
/// made, half up, so that no caller has to. Maps keep their order, so equal rehearsals give equal bytes.
///
/// @param catalogue SHA-256 of the releases used
/// @param catalogueEnds the last month that the catalogue knows, by product
/// @param priceChange the current price, if it took effect after the period began; otherwise absent
/// @param policy the rollout policy, as the fleet file spells it; empty in a report of an earlier version
/// @param strategies by HOTPATCH, HOTPATCH_AFTER_FIXES, CUMULATIVE, in this order
/// @param diagnostics the warnings as data; empty in a report of an earlier version
/// @param inputs what became of each file: one line each
/// @param inputMessages the codes of those lines; empty in a report of an earlier version
/// @param assumptions every assumption with the value used, as the fleet file spells it
/// @param late under the strategy HOTPATCH; absent if the policy has no deadline
/// @param pace the longest waits in the plan of the first month; absent in a large fleet
/// @param digest SHA-256 of the event history
/// @param machinesInDetail only with `--detail`, else absent
@JsonIgnoreProperties(value = "headline", allowGetters = true)
@JsonPropertyOrder({"fleet", "from", "to", "headline", "seed", "catalogue", "catalogueEnds", "pricePlan"})
public record Report(
        String fleet,
        String from,
        String to,
        long seed,
        String catalogue,
        Map<String, String> catalogueEnds,
        String pricePlan,
        @JsonInclude(JsonInclude.Include.NON_NULL) PriceChange priceChange,
        int servers,
        int clusters,
        Eligibility eligibility,
        List<WorkItem> workList,
        Map<String, Strategy> strategies,
        Saved saved,
        OtherRestarts otherRestarts,
        @JsonInclude(JsonInclude.Include.NON_NULL) DotNetReport dotNet,
        List<ClusterLine> clustersInDetail,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<GroupLine> groupsInDetail,
        @JsonInclude(JsonInclude.Include.NON_NULL) List<MachineLine> machinesInDetail,
        @JsonInclude(JsonInclude.Include.NON_NULL) List<LateMachines> late,
        @JsonInclude(JsonInclude.Include.NON_NULL) Message pace,
        List<String> warnings,
        List<Diagnostic> diagnostics,
        List<String> inputs,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Message> inputMessages,
        Map<String, Object> assumptions,
        Map<String, Object> policy,
        String digest) {
    /// The most machine-months for which a report lists installations; more would be too large to hold in memory.
    public static final int MACHINE_MONTHS_MAX = 60_000;

    /// A report that was stored before inputs and the catalogue's end were told has none.
    public Report {
        inputMessages = inputMessages == null ? List.of() : inputMessages;
        diagnostics = diagnostics == null ? List.of() : diagnostics;
        groupsInDetail = groupsInDetail == null ? List.of() : groupsInDetail;
        inputs = inputs == null ? List.of() : inputs;
        catalogueEnds = catalogueEnds == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(catalogueEnds));
        policy = policy == null ? Map.of() : policy;
    }

    /// The sentences that begin the text and HTML reports, in English.
    @JsonProperty("headline")
    public List<String> headline() {
        return Headline.of(this, Language.EN);
    }

    /// @param name HOTPATCH, HOTPATCH_AFTER_FIXES or CUMULATIVE
    public Strategy strategy(String name) {
        return strategies.get(name);
    }

    /// @param since the first day of the price
    /// @param amount for a whole month, in the strategies' currency
    public record PriceChange(String since, Meter meter, BigDecimal amount) {
        public PriceChange {
            amount = rounded(amount, 2);
        }
    }

    /// @param byGate blocked and unknown machines under their first gate, in the gates' order
    /// @param unknownByGate those of them whose answer is unknown; absent where there is none
    /// @param nodesDown nodes of clusters that a file says are down; absent where there is none
    /// @param assumed absent if the files specify every fact
    public record Eligibility(
            int eligible,
            int afterFixes,
            int blocked,
            int unknown,
            Map<String, Integer> byGate,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Integer> unknownByGate,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> nodesDown,
            @JsonInclude(JsonInclude.Include.NON_NULL) Assumed assumed) {
        public Eligibility {
            unknownByGate = unknownByGate == null ? Map.of() : unknownByGate;
            nodesDown = nodesDown == null ? List.of() : nodesDown;
        }

        /// A fleet whose nodes are up, and of which everything is known that the gates ask for.
        public Eligibility(int eligible, int afterFixes, int blocked, int unknown, Map<String, Integer> byGate) {
            this(eligible, afterFixes, blocked, unknown, byGate, Map.of(), List.of(), null);
        }
    }

    /// Facts that a gate reads and no file specifies.
    ///
    /// @param machines those with at least one such fact
    /// @param facts the number of machines by fact
    public record Assumed(int machines, Map<String, Integer> facts) {}

    /// @param names the first ones; `machines` counts all
    /// @param command see [Step#mainCommand]; absent where nothing can be run
    /// @param steps with the placeholders filled in that have one value for all machines; empty in a report of an
    ///     earlier version
    /// @param resourceIds by name, for the named machines whose Azure resource is known
    /// @param afterUpgrade how many of `machines` need it only once their Windows version can hotpatch, if any
    /// @param namesWithoutUpgrade the first of the other machines, if `afterUpgrade` is present
    public record WorkItem(
            String remedy,
            boolean restart,
            int machines,
            List<String> names,
            @JsonInclude(JsonInclude.Include.NON_NULL) String command,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Step> steps,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> resourceIds,
            @JsonInclude(JsonInclude.Include.NON_NULL) Integer afterUpgrade,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> namesWithoutUpgrade) {
        public WorkItem {
            namesWithoutUpgrade = namesWithoutUpgrade == null ? List.of() : namesWithoutUpgrade;
            steps = steps == null ? List.of() : steps;
            resourceIds = resourceIds == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(resourceIds));
        }

        public WorkItem(String remedy, boolean restart, int machines, List<String> names, String command) {
            this(remedy, restart, machines, names, command, List.of(), Map.of());
        }

        public WorkItem(
                String remedy,
                boolean restart,
                int machines,
                List<String> names,
                String command,
                List<Step> steps,
                Map<String, String> resourceIds) {
            this(remedy, restart, machines, names, command, steps, resourceIds, null, List.of());
        }

        /// Without the machines that would need an upgrade first. It may be left with none.
        public WorkItem withoutUpgrade() {
            return afterUpgrade == null
                    ? this
                    : new WorkItem(
                            remedy, restart, machines - afterUpgrade, namesWithoutUpgrade, command, steps, resourceIds);
        }

        /// The step's command for each of `names`, without duplicates; empty if it has none.
        public List<String> commands(Step step) {
            if (step.command() == null) {
                return List.of();
            }
            return names.stream()
                    .map(name -> Target.of(name, resourceIds.get(name)).fill(List.of(step)))
                    .map(filled -> filled.getFirst().command())
                    .distinct()
                    .toList();
        }
    }

    /// @param forecast null without forecast months
    /// @param weekends absent in a report of an earlier version
    public record Strategy(
            int restarts,
            int fixRestarts,
            Spread restartsPerServer,
            long nodeDowntimeMinutes,
            long serviceDowntimeMinutes,
            int roleMoves,
            BigDecimal roleInterruptionMinutes,
            int quorumLosses,
            int maxNodesDownPerCluster,
            Quantiles exposureDays,
            Cost cost,
            List<Month> months,
            Forecast forecast,
            @JsonInclude(JsonInclude.Include.NON_NULL) Weekends weekends) {
        public Strategy {
            roleInterruptionMinutes = rounded(roleInterruptionMinutes, 1);
        }
    }

    /// @param withoutRestart those on which no server restarts; the median for a forecast
    public record Weekends(int total, int withoutRestart) {}

    public record Spread(int min, int median, int max) {}

    public record Quantiles(BigDecimal median, BigDecimal p90, BigDecimal max) {
        public Quantiles {
            median = rounded(median, 1);
            p90 = rounded(p90, 1);
            max = rounded(max, 1);
        }
    }

    /// @param wasted the part billed on days on which another gate kept the machine from hotpatching
    /// @param updateManager what another product charges where it manages the servers: in no other figure
    public record Cost(
            String currency,
            BigDecimal total,
            BigDecimal wasted,
            Map<String, BigDecimal> byMonth,
            @JsonInclude(JsonInclude.Include.NON_NULL) BigDecimal updateManager) {
        public Cost {
            updateManager = updateManager == null || updateManager.signum() == 0 ? null : rounded(updateManager, 2);
            total = rounded(total, 2);
            wasted = rounded(wasted, 2);
            Map<String, BigDecimal> months = new LinkedHashMap<>();
            byMonth.forEach((month, amount) -> months.put(month, rounded(amount, 2)));
            byMonth = Collections.unmodifiableMap(months);
        }
    }

    /// One offer of one product in one month. An out-of-band release has a row of its own.
    ///
    /// @param kind BASELINE | HOTPATCH | CUMULATIVE | OUT_OF_BAND
    /// @param forecast true where the catalogue does not know the month
    /// @param hoursTo95Percent null if 95 % were never reached
    public record Month(
            String month,
            String product,
            List<String> releases,
            String kind,
            boolean planned,
            boolean forecast,
            int hotpatched,
            int restarted,
            int failed,
            int pending,
            int offTrack,
            long nodeDowntimeMinutes,
            BigDecimal hoursTo95Percent,
            Quantiles exposureDays) {
        public Month {
            hoursTo95Percent = rounded(hoursTo95Percent, 1);
        }
    }

    /// @param months those that the catalogue does not know
    public record Forecast(List<String> months, int runs, Draw restarts, Draw nodeDowntimeMinutes, Draw cost) {
        public Forecast {
            restarts = restarts.rounded(0);
            nodeDowntimeMinutes = nodeDowntimeMinutes.rounded(0);
            cost = cost.rounded(2);
        }
    }

    public record Draw(BigDecimal median, BigDecimal p90) {
        private Draw rounded(int decimals) {
            return new Draw(Report.rounded(median, decimals), Report.rounded(p90, decimals));
        }
    }

    /// CUMULATIVE minus HOTPATCH; a negative cost is money spent.
    public record Saved(int restarts, long nodeDowntimeMinutes, int roleMoves, BigDecimal cost) {
        public Saved {
            cost = rounded(cost, 2);
        }
    }

    /// .NET, drivers, firmware: the same in every strategy, in no other figure.
    public record OtherRestarts(int perServerAndYear, int total) {}

    /// Figures by strategy.
    ///
    /// @param poolQuorumLosses absent unless the cluster uses Storage Spaces Direct
    /// @param firstLoss of its quorum or its pool; absent if it had none under any strategy
    public record ClusterLine(
            String name,
            int nodes,
            Map<String, Integer> restarts,
            Map<String, Integer> roleMoves,
            Map<String, Integer> windowOverruns,
            Map<String, Integer> quorumLosses,
            Map<String, Long> serviceDowntimeMinutes,
            @JsonInclude(JsonInclude.Include.NON_NULL) Map<String, Integer> poolQuorumLosses,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, ClusterLoss> firstLoss) {
        public ClusterLine {
            firstLoss = firstLoss == null ? Map.of() : firstLoss;
        }
    }

    /// Machines that must not be down together, with figures by strategy.
    ///
    /// @param outages how often all of them were down at once, and `downtimeMinutes` for how long in total
    public record GroupLine(
            String name, String kind, int machines, Map<String, Integer> outages, Map<String, Long> downtimeMinutes) {}

    /// How often the pools of Storage Spaces Direct clusters lost quorum under a strategy.
    int poolQuorumLosses(String strategy) {
        return clustersInDetail.stream()
                .filter(cluster -> cluster.poolQuorumLosses() != null)
                .mapToInt(cluster -> cluster.poolQuorumLosses().getOrDefault(strategy, 0))
                .sum();
    }

    /// The cluster that was the first to lose its quorum or its pool under a strategy, and why.
    Optional<Message> firstLoss(String strategy) {
        return clustersInDetail.stream()
                .filter(cluster -> cluster.firstLoss().containsKey(strategy))
                .min(Comparator.comparing(
                        cluster -> cluster.firstLoss().get(strategy).from()))
                .map(cluster -> cluster.firstLoss().get(strategy).message(cluster.name()));
    }

    int groupOutages(String strategy) {
        return groupsInDetail.stream()
                .mapToInt(group -> group.outages().getOrDefault(strategy, 0))
                .sum();
    }

    /// @param cluster absent for a stand-alone machine
    /// @param status ELIGIBLE | BLOCKED | UNKNOWN
    /// @param gates every gate that does not pass, in order
    /// @param build as it was measured; absent where no file tells it
    /// @param installs under the strategy HOTPATCH, in order; absent where the rehearsal is too large for that
    /// @param remedies the remedies for its gates; absent if there are none
    /// @param ring at the start; absent if the fleet has only one
    /// @param fixable true if the machine is not eligible but would be after its remedies; absent otherwise
    public record MachineLine(
            String name,
            @JsonInclude(JsonInclude.Include.NON_NULL) String cluster,
            String product,
            String status,
            List<String> gates,
            Map<String, Integer> restarts,
            @JsonInclude(JsonInclude.Include.NON_NULL) String build,
            @JsonInclude(JsonInclude.Include.NON_NULL) List<PredictedInstall> installs,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> remedies,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean fixable,
            @JsonInclude(JsonInclude.Include.NON_NULL) String ring,
            @JsonInclude(JsonInclude.Include.NON_NULL) String patchGroup) {

        public MachineLine {
            remedies = remedies == null ? List.of() : remedies;
        }
    }

    /// @param at when it has ended, ISO 8601 in UTC
    public record PredictedInstall(String kb, String at, boolean restart) {}

    private static BigDecimal rounded(BigDecimal exact, int decimals) {
        return exact == null ? null : exact.setScale(decimals, RoundingMode.HALF_UP);
    }
}
