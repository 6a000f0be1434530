package io.hotfleet.planner.action;

import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.Vulnerabilities;
import io.hotfleet.domain.message.EmergencyText;
import io.hotfleet.domain.message.ExposureText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.policy.SecurityFixes;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.ring.RolloutGates;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.selection.CumulativeChoice;
import io.hotfleet.planner.selection.Selection;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.unit.SelectedUpdate;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// The machines that lack the fix for a CVE or the updates of a month, and the rollouts that bring it to them.
///
/// Those are the rollouts of the fix itself, of a baseline or hotpatch that it needs first, of the newest month if that
/// has replaced it, and of an out-of-band release that follows a blocked one.
/// A month includes its out-of-band releases.
@NullMarked
public final class MissingFix {
    public static final String SYNTAX = "CVE-[0-9]{4}-[0-9]{4,19}|[0-9]{4}-(0[1-9]|1[0-2])";

    private final LiveContext in;
    private final UnitReader reader;
    private final Map<String, Long> machines = new HashMap<>();
    private final SortedSet<String> rollouts = new TreeSet<>();
    private final Map<String, Long> neededByProduct = new HashMap<>();
    private final SortedSet<String> doubtful = new TreeSet<>();
    private final SortedSet<String> needVbs = new TreeSet<>();
    private final List<Message> gaps = new ArrayList<>();
    private final Set<Message> notes = new LinkedHashSet<>();

    /// @param required what every machine of the product needs, whether or not it is offered
    /// @param releases all that carry the fix, or a part of it
    private record Wanted(Optional<Release> required, List<Release> releases) {}

    private MissingFix(LiveContext in) {
        this.in = in;
        this.reader = new UnitReader(in, in.gates(in.state().rollouts().all().get()));
    }

    /// Reads every machine.
    ///
    /// @param fix a CVE or a month, in [#SYNTAX]
    /// @throws ActionRefused if the catalogue has no such release for the fleet's products
    public static MissingFix of(LiveContext in, String fix) {
        MissingFix missing = new MissingFix(in);
        boolean isCve = Vulnerabilities.CVE.matcher(fix).matches();
        Map<String, Wanted> wanted = new HashMap<>();
        for (String product : in.topology().products()) {
            wanted.put(product, isCve ? missing.ofCve(product, fix) : missing.ofMonth(product, YearMonth.parse(fix)));
        }
        if (wanted.values().stream().allMatch(one -> one.releases().isEmpty())) {
            throw new ActionRefused(
                    ActionRefused.Why.ROLLOUT_NOT_FOUND,
                    "The catalogue lists no Windows update for %s and the products of fleet '%s'. Import Microsoft's releases and security documents."
                            .formatted(fix, in.name()));
        }
        missing.reader.forEach(facts -> {
            UnitSnapshot unit = facts.snapshot();
            unit.unit().members().forEach(member -> Optional.ofNullable(wanted.get(member.product()))
                    .ifPresent(own -> missing.add(member, unit.node(member.number()), own, isCve)));
        });
        missing.addUncatalogued(wanted);
        if (!missing.needVbs.isEmpty()) {
            missing.notes.add(ExposureText.FIX_NEEDS_VBS.of(ChangeWords.names(missing.needVbs)));
        }
        return missing;
    }

    /// By name, the minute from which a release contains what the machine lacks; NEVER if the catalogue has none.
    public Map<String, Long> machines() {
        return machines;
    }

    public SortedSet<String> rollouts() {
        return rollouts;
    }

    /// Whether a machine can have the fix and still lack the rollout's update.
    boolean isReplacedBy(Rollout rollout) {
        return rollout.appeared() > neededByProduct.getOrDefault(rollout.key().product(), 0L);
    }

    /// Names the machines whose hotpatch may have no effect.
    Optional<Message> doubts() {
        return doubtful.isEmpty()
                ? Optional.empty()
                : Optional.of(ExposureText.FIX_NEEDS_RESTARTS.of(ChangeWords.names(doubtful)));
    }

    /// Names the machines whose update the catalogue lacks.
    List<Message> gaps() {
        return gaps;
    }

    /// Names the machines that wait, by the order, for others that have the fix and so keep their windows.
    Optional<Message> orderWaits() {
        SortedSet<String> waiting = new TreeSet<>();
        SortedSet<String> firsts = new TreeSet<>();
        Map<List<Integer>, List<String>> pending = new HashMap<>();
        for (String name : machines.keySet()) {
            for (List<Integer> units : in.topology()
                    .dependencies()
                    .firsts(in.topology().find(name).orElseThrow().number())) {
                for (String first : pending.computeIfAbsent(units, this::pendingWithFix)) {
                    waiting.add(name);
                    firsts.add(first);
                }
            }
        }
        return waiting.isEmpty()
                ? Optional.empty()
                : Optional.of(EmergencyText.FIX_ORDER_WAIT.of(ChangeWords.names(waiting), ChangeWords.names(firsts)));
    }

    private List<String> pendingWithFix(List<Integer> units) {
        List<String> names = new ArrayList<>();
        for (UnitSnapshot unit : in.load(units).values()) {
            for (Member member : unit.unit().members()) {
                Offer newest = in.plan().monthAt(member.product(), in.minute());
                if (newest != null
                        && !machines.containsKey(member.name())
                        && reader.towards(newest, unit.node(member.number()), member)
                                .isPresent()) {
                    names.add(member.name());
                }
            }
        }
        return names;
    }

    /// A product whose catalogue ends before the fix's month may be affected too.
    private void addUncatalogued(Map<String, Wanted> wanted) {
        YearMonth month = wanted.values().stream()
                .flatMap(one -> one.releases().stream())
                .map(Release::month)
                .min(Comparator.naturalOrder())
                .orElseThrow();
        new TreeMap<>(wanted).forEach((product, own) -> {
            if (own.releases().isEmpty()
                    && in.plan()
                            .catalogue()
                            .newestMonth(product)
                            .filter(newest -> !newest.isBefore(month))
                            .isEmpty()) {
                List<String> names = in.topology()
                        .machinesLike(member -> member.product().equals(product))
                        .map(Member::name)
                        .sorted()
                        .toList();
                names.forEach(name -> machines.put(name, Minutes.NEVER));
                gaps.add(EmergencyText.FIX_NOT_IN_CATALOGUE.of(names.size(), ChangeWords.names(names), month, product));
            }
        });
    }

    /// The releases with the fix that this fleet does not install.
    List<Message> notes() {
        return List.copyOf(notes);
    }

    private Wanted ofCve(String product, String cve) {
        List<Release> fixes = new SecurityFixes(in.plan(), in.minute()).of(product, cve);
        return new Wanted(fixes.stream().findFirst(), fixes);
    }

    private Wanted ofMonth(String product, YearMonth month) {
        List<Release> required = new ArrayList<>(
                new SecurityFixes(in.plan(), in.minute()).exploited(product).values());
        required.removeIf(release -> !release.month().equals(month));
        List<Release> all = new ArrayList<>(required);
        for (Offer offer : in.plan().offers(product)) {
            if (offer.month().equals(month) && offer.appears() <= in.minute()) {
                all.add(offer.rows().getFirst().release());
                if (offer instanceof Offer.Regular) {
                    required.add(all.getLast());
                }
            }
        }
        return new Wanted(required.stream().max(Comparator.comparing(Release::releaseDate)), all);
    }

    private void add(Member member, Node stored, Wanted wanted, boolean anyWillDo) {
        Node node = CumulativeChoice.ifUrgent(in.plan(), stored, member.product(), in.minute());
        Offer.Dated has = in.plan().row(member.product(), node.certainUpdate(in.plan(), member.product()));
        long hasFrom = has == null ? 0 : has.appears();
        if (CumulativeChoice.awaits(in.plan(), node, member.product(), hasFrom, in.minute())) {
            // Its undone hotpatch counts only for the months before.
            hasFrom--;
        }
        long needs =
                wanted.required().map(release -> Minutes.of(release.appears())).orElse(0L);
        if (anyWillDo && hasFrom >= needs) {
            return;
        }
        for (Release release : wanted.releases()) {
            long appears = Minutes.of(release.appears());
            Optional<Offer> offer = in.plan().offerOf(member.product(), release.kb());
            if (hasFrom < appears && offer.isEmpty() && release.kind() == Release.Kind.OUT_OF_BAND) {
                notes.add(EmergencyText.FIX_NOT_ADMITTED.of(release.kb(), member.product()));
            } else if (hasFrom < appears && offer.isPresent() && addSteps(offer.get(), member, node) && !anyWillDo) {
                needs = Math.max(needs, appears);
            }
        }
        boolean doubts = node.doubtsHotpatch(in.plan(), member.product());
        if (doubts && hasFrom >= needs) {
            needs = wanted.releases().stream()
                    .filter(release -> release.kb().equals(node.kb()))
                    .mapToLong(release -> Minutes.of(release.appears()))
                    .max()
                    .orElse(needs);
        }
        if (hasFrom < needs) {
            machines.put(member.name(), needs);
            Offer newest = in.plan().monthAt(member.product(), in.minute());
            if (doubts) {
                (newest != null && newest.appears() >= needs ? doubtful : needVbs).add(member.name());
            }
            neededByProduct.merge(member.product(), needs, Math::max);
            if (newest != null && newest.appears() > needs) {
                addSteps(newest, member, node);
            }
            addCorrection(member, node, needs);
        }
    }

    /// The vendor need not list a CVE again for the release that corrects its fix.
    private void addCorrection(Member member, Node node, long needs) {
        Offer month = in.plan().monthAt(member.product(), in.minute());
        long from = month == null ? needs : Math.max(needs, month.appears());
        for (Offer offer : in.plan().offers(member.product())) {
            boolean hasFix = offer.appears() >= from && offer.appears() <= in.minute();
            if (hasFix && reader.canInstall(offer, node, member)) {
                if (offer.appears() > from) {
                    addSteps(offer, member, node);
                }
                return;
            }
        }
    }

    /// Returns whether the offer is for this machine.
    private boolean addSteps(Offer offer, Member member, Node node) {
        SelectedUpdate next =
                reader.towards(offer, node, member).map(Selection::update).orElse(null);
        if (next == null) {
            return false;
        }
        addRollout(reader.gates().part(next.offer(), next.kb()));
        if (next.offer().index() != offer.index()) {
            addRollout(offer);
        }
        return true;
    }

    /// A month from before the fleet's first rollout follows a later one.
    private void addRollout(Offer offer) {
        rollouts.add(reader.gates()
                .of(offer)
                .filter(unused -> offer instanceof Offer.Regular)
                .map(RolloutGates.Entry::id)
                .orElse(offer.rollout()));
    }
}
