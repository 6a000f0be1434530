package io.hotfleet.planner.live;

import static io.hotfleet.planner.live.SmallEstate.CLUSTER;
import static io.hotfleet.planner.live.SmallEstate.GUEST;
import static io.hotfleet.planner.live.SmallEstate.HOST;
import static io.hotfleet.planner.live.SmallEstate.OTHER_HOST;
import static io.hotfleet.planner.live.SmallEstate.PARTNER;
import static io.hotfleet.planner.live.SmallEstate.THIRD;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.planner.cluster.Absence;
import io.hotfleet.planner.cluster.RestartException;
import io.hotfleet.planner.live.SmallEstate.Layout;
import io.hotfleet.planner.live.SmallEstate.State;
import io.hotfleet.planner.wait.Obstacle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Brings each layout of [SmallEstate] into every combination of its machines' states, and requests a restart of the
/// guest and of its host, as a command and as a slot. The expected answers follow docs/clusters.md and docs/hosts.md.
/// [RestartCase] has further questions, with the reasons of their refusals.
class RestartCheckTest {
    private static final Set<Layout> ENUMERATED = EnumSet.range(Layout.CLUSTER, Layout.GROUP_WITHOUT_SPARE_MEMBER);
    private static final Set<State> OF_HOSTS =
            EnumSet.of(State.UP, State.RESTARTING, State.OVERDUE, State.DOWN, State.SILENT, State.NEVER_SEEN);
    private static final Set<State> OF_NODES = EnumSet.range(State.UP, State.PAUSED);
    private static final Set<State> OF_SERVERS = EnumSet.range(State.UP, State.UNCONFIRMED);
    private static final Set<State> AT_WORK = EnumSet.of(State.RESTARTING, State.HOLDS_SLOT);

    /// Whether the restart was permitted, which a command and a slot have to agree on.
    private static final Map<Question, Boolean> ANSWERS = new LinkedHashMap<>();

    private static final List<Question> DISAGREEMENTS = new ArrayList<>();

    /// The absences and exceptions that have decided an answer alone.
    private static final Set<Enum<?>> DECIDING_RULES = new HashSet<>();

    /// @param asking the guest or its host
    private record Question(Layout layout, Map<String, State> states, String asking) {
        State of(String machine) {
            return states.getOrDefault(machine, State.UP);
        }

        boolean isForHost() {
            return asking.equals(HOST);
        }

        Question with(String machine, State state) {
            Map<String, State> changed = new TreeMap<>(states);
            changed.put(machine, state);
            return new Question(layout, changed, asking);
        }

        /// What the guest relies on that is not known to serve.
        List<String> doubts() {
            return Stream.of(PARTNER, THIRD, CLUSTER)
                    .filter(name -> !serves(name))
                    .toList();
        }

        /// A host's state matters only as far as it takes its guest down, or has to stand for it.
        private boolean serves(String name) {
            boolean isUp = of(name) == State.UP || of(name) == State.HOTPATCHING;
            return isUp && !(name.equals(PARTNER) && isPartnerWithItsHost());
        }

        boolean isPartnerWithItsHost() {
            return of(OTHER_HOST) == State.RESTARTING
                    || of(OTHER_HOST) == State.OVERDUE
                    || (of(OTHER_HOST) == State.DOWN && layout == Layout.GROUP_WITHOUT_HEARTBEATS);
        }

        boolean isRestartingAsExpected(String name) {
            return AT_WORK.contains(of(name)) || (name.equals(PARTNER) && of(OTHER_HOST) == State.RESTARTING);
        }
    }

    /// The cases in which a restart is permitted although something is not known to serve.
    private enum Allowance {
        A_GUEST_THAT_IS_OFF_ONLY_TAKES_TURNS,
        A_HOST_STANDS_FOR_ITS_GUEST_WITHOUT_AN_AGENT,
        A_HOST_THAT_HAS_ONLY_REPORTED_ITS_GUEST_HOLDS_NOBODY_FOR_LONG,
        A_NODE_OUTSIDE_ITS_CLUSTER_TAKES_NO_VOTE_ALONG,
        A_FORGOTTEN_CONTROLLER_IS_IGNORED_WHILE_A_THIRD_IS_UP,
        THE_FIRST_IN_AN_ORDER_DOES_NOT_NEED_THE_LATER_ONE,
        AN_ABSENT_SIDE_OF_AN_ORDER_HOLDS_NO_HOST,
        A_CLAIMANT_HOLDS_THE_NODES_ONLY_DURING_ITS_TURN,
        A_FARM_SPARES_AS_MANY_MEMBERS_AS_ITS_LIMITS_ALLOW,
        A_PROPOSED_GROUP_IGNORES_A_MEMBER_THAT_WAS_NEVER_SEEN,
        NO_ROLE_MOVES_TO_A_PAUSED_NODE_OF_ANOTHER_CLUSTER;

        boolean covers(Question question, String name) {
            State state = question.of(name);
            State itsHost = name.equals(PARTNER) ? question.of(OTHER_HOST) : State.UP;
            boolean isWithHost = name.equals(PARTNER) && question.isPartnerWithItsHost();
            Layout layout = question.layout();
            return switch (this) {
                case A_GUEST_THAT_IS_OFF_ONLY_TAKES_TURNS ->
                    question.of(GUEST) == State.DOWN
                            && !mayBeAtWork(question, name)
                            && !mayYetGoDownWithItsHost(question, name);
                case A_HOST_STANDS_FOR_ITS_GUEST_WITHOUT_AN_AGENT ->
                    question.isForHost()
                            && name.equals(PARTNER)
                            && state == State.NEVER_SEEN
                            && (itsHost == State.UP || (itsHost == State.OVERDUE && layout.isReported()));
                case A_HOST_THAT_HAS_ONLY_REPORTED_ITS_GUEST_HOLDS_NOBODY_FOR_LONG ->
                    layout.isReported()
                            && itsHost != State.RESTARTING
                            && (state == State.UP || state == State.HOTPATCHING);
                case A_NODE_OUTSIDE_ITS_CLUSTER_TAKES_NO_VOTE_ALONG ->
                    layout == Layout.CLUSTER
                            && state == State.OUTSIDE_CLUSTER
                            && question.of(GUEST) == state
                            && !isWithHost;
                case A_FORGOTTEN_CONTROLLER_IS_IGNORED_WHILE_A_THIRD_IS_UP ->
                    (layout == Layout.CONTROLLERS || (layout == Layout.TWO_DOMAINS && name.equals(THIRD)))
                            && isForgotten(question, name)
                            && isUp(question, name.equals(THIRD) ? PARTNER : THIRD);
                case THE_FIRST_IN_AN_ORDER_DOES_NOT_NEED_THE_LATER_ONE ->
                    layout == Layout.PARTNER_COMES_LATER
                            && !mayBeAtWork(question, name)
                            && state != State.WITHDRAWN
                            && state != State.UNCONFIRMED;
                case AN_ABSENT_SIDE_OF_AN_ORDER_HOLDS_NO_HOST ->
                    (layout == Layout.PARTNER_COMES_FIRST || layout == Layout.PARTNER_COMES_LATER)
                            && question.isForHost()
                            && !question.isRestartingAsExpected(name);
                case A_CLAIMANT_HOLDS_THE_NODES_ONLY_DURING_ITS_TURN ->
                    layout == Layout.PARTNER_CLAIMS
                            && name.equals(PARTNER)
                            && (!question.isRestartingAsExpected(name) || isStoppedClaimant(question))
                            && state != State.WITHDRAWN;
                case A_FARM_SPARES_AS_MANY_MEMBERS_AS_ITS_LIMITS_ALLOW ->
                    layout == Layout.FARM && isUp(question, name.equals(THIRD) ? PARTNER : THIRD);
                case A_PROPOSED_GROUP_IGNORES_A_MEMBER_THAT_WAS_NEVER_SEEN ->
                    layout == Layout.PROPOSED_PAIR
                            && state == State.NEVER_SEEN
                            && (itsHost == State.UP || itsHost == State.NEVER_SEEN);
                case NO_ROLE_MOVES_TO_A_PAUSED_NODE_OF_ANOTHER_CLUSTER ->
                    layout == Layout.GUEST_HOSTS_WITNESS && state == State.PAUSED && !isWithHost;
            };
        }

        private static boolean mayBeAtWork(Question question, String name) {
            State state = question.of(name);
            return question.isRestartingAsExpected(name) || state == State.OVERDUE || state == State.RESYNCHRONISING;
        }

        private static boolean mayYetGoDownWithItsHost(Question question, String name) {
            return name.equals(PARTNER)
                    && !question.layout().isReported()
                    && question.of(OTHER_HOST) == State.OVERDUE
                    && !isOff(question.of(name));
        }

        private static boolean isOff(State state) {
            return EnumSet.range(State.DOWN, State.STOPPED).contains(state);
        }

        private static boolean isForgotten(Question question, String name) {
            State state = question.of(name);
            boolean hasNoAgent = state == State.NEVER_SEEN || state == State.STOPPED;
            return !question.isRestartingAsExpected(name) && (state == State.DOWN_FOR_A_DAY || hasNoAgent);
        }

        private static boolean isUp(Question question, String name) {
            return !question.doubts().contains(name)
                    || A_HOST_STANDS_FOR_ITS_GUEST_WITHOUT_AN_AGENT.covers(question, name);
        }
    }

    @BeforeAll
    static void askEverything() {
        for (Layout layout : ENUMERATED) {
            for (Map<String, State> states : combinations(layout)) {
                ask(new Question(layout, states, HOST));
                if (states.get(GUEST) != State.DOWN) {
                    ask(new Question(layout, states, GUEST));
                }
            }
        }
        RestartCase.all()
                .forEach(one ->
                        DECIDING_RULES.addAll(one.estate().grounds(one.asking()).decidingRules()));
    }

    private static void ask(Question question) {
        SmallEstate estate = new SmallEstate(question.layout(), question.states());
        if (estate.isReached()) {
            DECIDING_RULES.addAll(estate.grounds(question.asking()).decidingRules());
            boolean slot = estate.getsSlot(question.asking());
            boolean command = estate.getsCommand(question.asking());
            ANSWERS.put(question, slot || command);
            if (slot != command) {
                DISAGREEMENTS.add(question);
            }
        }
    }

    @Test
    void aRestartIsPermittedOnlyIfAllPartnersServeOrAnAllowanceCoversThem() {
        assertThat(answered(true).filter(question -> !isCovered(question))).isEmpty();
    }

    @Test
    void noRestartIsRefusedWithoutAReason() {
        assertThat(answered(false).filter(question -> isCovered(question) && !waitsForHotpatch(question)))
                .isEmpty();
    }

    @Test
    void commandsAndSlotsAgree() {
        assertThat(DISAGREEMENTS).isEmpty();
    }

    @Test
    void aGuestAndItsHostAgreeUnlessAnAllowanceIsOnlyForHosts() {
        Stream<Question> differing = ANSWERS.keySet().stream()
                .filter(question -> !question.isForHost() && !waitsForHotpatch(question))
                .filter(question -> {
                    Question forHost = new Question(question.layout(), question.states(), HOST);
                    return !ANSWERS.get(question).equals(ANSWERS.get(forHost)) && !hasAllowanceOfHost(forHost);
                });

        assertThat(differing).isEmpty();
    }

    @Test
    void worseNewsOfAPartnerTurnsNoRefusalIntoAPermission() {
        Stream<Question> permittedByBadNews = answered(true)
                .filter(question -> !isOffBesideOverdueHost(question) && !isStoppedClaimant(question))
                .filter(question -> Stream.of(PARTNER, OTHER_HOST, THIRD, CLUSTER)
                        .filter(question.states()::containsKey)
                        .anyMatch(name -> !ANSWERS.getOrDefault(question.with(name, State.UP), true)));

        assertThat(permittedByBadNews).isEmpty();
    }

    @Test
    void everyStateIsReachedAndEveryAllowanceIsUsed() {
        Stream<Map<String, State>> asked = Stream.concat(
                ANSWERS.keySet().stream().map(Question::states),
                RestartCase.all().stream().map(RestartCase::states));
        assertThat(asked.flatMap(states -> states.values().stream()).distinct())
                .containsExactlyInAnyOrder(State.values());
        for (Allowance allowance : Allowance.values()) {
            assertThat(answered(true).anyMatch(question -> question.doubts().stream()
                            .anyMatch(name -> allowance.covers(question, name))))
                    .as(allowance.name())
                    .isTrue();
        }
    }

    @Test
    void everyAbsenceAndEveryExceptionDecidesAnAnswerAlone() {
        assertThat(DECIDING_RULES).contains(Absence.values()).contains(RestartException.values());
    }

    @ParameterizedTest
    @MethodSource("io.hotfleet.planner.live.RestartCase#all")
    void everyOtherRuleDecidesAndGivesItsReason(RestartCase question) {
        SmallEstate estate = question.estate();
        boolean isPermitted = question.expected().equals(RestartCase.PERMITTED);

        assertThat(estate.isReached()).isTrue();
        assertThat(estate.grounds(question.asking())
                        .refusal()
                        .map(Obstacle::reason)
                        .orElse(RestartCase.PERMITTED))
                .contains(question.expected());
        assertThat(estate.getsSlot(question.asking())).isEqualTo(isPermitted);
    }

    @ParameterizedTest
    @EnumSource
    void aRequestForSeveralMachinesIsGrantedOnlyIfTheyWouldGetTheirSlotsOneAfterAnother(Layout layout) {
        for (State third : EnumSet.of(State.UP, State.DOWN)) {
            boolean hasThird = new SmallEstate(layout, Map.of()).machines().contains(THIRD);
            Map<String, State> states = hasThird ? Map.of(THIRD, third) : Map.of();
            SmallEstate atOnce = new SmallEstate(layout, states);
            for (String[] machines : ordersOfThree(atOnce.machines())) {
                SmallEstate inTurn = new SmallEstate(layout, states);
                for (int count = 1; count <= machines.length; count++) {
                    boolean isGranted = inTurn.takesSlot(machines[count - 1]);
                    String[] request = Arrays.copyOf(machines, count);

                    assertThat(atOnce.getsSlot(request))
                            .as("%s with %s", List.of(request), states)
                            .isEqualTo(isGranted);
                    if (!isGranted) {
                        break;
                    }
                }
            }
        }
    }

    private static List<String[]> ordersOfThree(List<String> machines) {
        List<String[]> orders = new ArrayList<>();
        for (String first : machines) {
            for (String second : machines) {
                for (String last : machines) {
                    if (Stream.of(first, second, last).distinct().count() == 3) {
                        orders.add(new String[] {first, second, last});
                    }
                }
            }
        }
        return orders;
    }

    /// Only the listed states of the other machine refuse the restart; see docs/applications.md.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    PARTNER_NEEDS_GUEST          | guest | partner    | HOTPATCHING RESTARTING HOLDS_SLOT UNCONFIRMED ON_HOLD STILL_INSTALLING
                    PARTNER_NEEDS_GUEST          | host  | partner    | HOTPATCHING RESTARTING HOLDS_SLOT UNCONFIRMED ON_HOLD STILL_INSTALLING
                    PARTNER_NEEDS_GUEST          | guest | other-host |
                    GUEST_NEEDS_PARTNER          | guest | partner    | RESTARTING HOLDS_SLOT STILL_INSTALLING
                    GUEST_NEEDS_PARTNER          | guest | other-host | RESTARTING HOLDS_SLOT STILL_INSTALLING
                    GUEST_NEEDS_PARTNER          | host  | partner    |
                    THIRD_NEEDS_CLUSTER          | guest | third      |
                    THIRD_NEEDS_CLUSTER          | third | guest      |
                    THIRD_NEEDS_PAIR             | host  | third      |
                    THIRD_NEEDS_PAIR             | third | guest      |
                    THIRD_NEEDS_PAIR_ON_ONE_HOST | guest | third      |
                    THIRD_NEEDS_PAIR_ON_ONE_HOST | host  | third      | HOTPATCHING RESTARTING HOLDS_SLOT UNCONFIRMED ON_HOLD STILL_INSTALLING
                    """)
    void aNeedRefusesOnlyForWorkAndHoldsOnTheOtherSide(Layout layout, String asking, String other, String refusing) {
        List<String> refused = new ArrayList<>();
        Set<State> states = EnumSet.of(State.ON_HOLD, State.STILL_INSTALLING);
        states.addAll(without(OF_SERVERS, State.STOPPED));
        for (State state : states) {
            SmallEstate estate = new SmallEstate(layout, Map.of(other, state));
            boolean slot = estate.getsSlot(asking);
            assertThat(estate.isReached()).as(state.name()).isTrue();
            assertThat(estate.getsCommand(asking)).as(state.name()).isEqualTo(slot);
            if (!slot) {
                refused.add(state.name());
            }
        }
        assertThat(String.join(" ", refused)).isEqualTo(Objects.toString(refusing, ""));
    }

    @Test
    void aClaimantAndItsHostWaitForTheHotpatchOfADeclaredNode() {
        assertThat(answered(true).filter(RestartCheckTest::waitsForHotpatch)).isEmpty();
        assertThat(answered(false).filter(RestartCheckTest::waitsForHotpatch).map(Question::asking))
                .contains(GUEST, HOST);
    }

    /// While a partner is up, its overdue host may still take it down. Once it is off, an allowance may cover it.
    private static boolean isOffBesideOverdueHost(Question question) {
        return question.of(OTHER_HOST) == State.OVERDUE
                && Allowance.isOff(question.of(PARTNER))
                && (question.layout() == Layout.CONTROLLERS || question.of(GUEST) == State.DOWN);
    }

    /// It was off before its host's restart, so it does not go down with the host and takes no turn.
    private static boolean isStoppedClaimant(Question question) {
        return question.layout() == Layout.PARTNER_CLAIMS && question.of(PARTNER) == State.STOPPED;
    }

    private static Stream<Question> answered(boolean permitted) {
        return ANSWERS.keySet().stream().filter(question -> ANSWERS.get(question) == permitted);
    }

    private static boolean isCovered(Question question) {
        return !question.layout().lacksSpare()
                && question.doubts().stream().allMatch(name -> Stream.of(Allowance.values())
                        .anyMatch(allowance -> allowance.covers(question, name)));
    }

    private static boolean hasAllowanceOfHost(Question question) {
        return ANSWERS.get(question)
                && question.doubts().stream()
                        .anyMatch(name -> Allowance.A_HOST_STANDS_FOR_ITS_GUEST_WITHOUT_AN_AGENT.covers(question, name)
                                || Allowance.AN_ABSENT_SIDE_OF_AN_ORDER_HOLDS_NO_HOST.covers(question, name));
    }

    /// The nodes of a cluster take turns with any work, and a claimant takes part in that.
    private static boolean waitsForHotpatch(Question question) {
        boolean sharesCluster = question.layout() == Layout.GUEST_CLAIMS
                || (question.layout() == Layout.CLUSTER && !question.isForHost());
        return sharesCluster && question.of(PARTNER) == State.HOTPATCHING;
    }

    private static List<Map<String, State>> combinations(Layout layout) {
        List<Map<String, State>> all = List.of(Map.of());
        for (Map.Entry<String, Set<State>> machine : statesOf(layout).entrySet()) {
            List<Map<String, State>> longer = new ArrayList<>();
            for (Map<String, State> states : all) {
                for (State state : machine.getValue()) {
                    Map<String, State> next = new TreeMap<>(states);
                    next.put(machine.getKey(), state);
                    longer.add(next);
                }
            }
            all = longer;
        }
        return all;
    }

    private static Map<String, Set<State>> statesOf(Layout layout) {
        Map<String, Set<State>> states = new TreeMap<>(Map.of(PARTNER, OF_SERVERS, OTHER_HOST, OF_HOSTS));
        switch (layout) {
            case CLUSTER -> {
                states.put(PARTNER, OF_NODES);
                states.put(GUEST, EnumSet.of(State.UP, State.DOWN, State.OUTSIDE_CLUSTER));
                states.put(CLUSTER, EnumSet.of(State.UP, State.WITNESS_FAILED, State.RESYNCHRONISING));
            }
            case CLAIMED_CLUSTER, GUEST_CLAIMS, PARTNER_CLAIMS, GUEST_HOSTS_WITNESS -> states.put(PARTNER, OF_NODES);
            case REPORTED_GROUP -> states.put(GUEST, EnumSet.of(State.UP, State.DOWN));
            case GROUP_WITHOUT_HEARTBEATS -> {
                states.put(PARTNER, without(OF_SERVERS, State.SILENT, State.NEVER_SEEN));
                states.put(OTHER_HOST, without(OF_HOSTS, State.SILENT, State.NEVER_SEEN));
            }
            case FARM, TWO_OF_THREE ->
                states.put(THIRD, EnumSet.of(State.UP, State.RESTARTING, State.DOWN, State.NEVER_SEEN));
            case CONTROLLERS, TWO_DOMAINS ->
                states.put(
                        THIRD,
                        EnumSet.of(State.UP, State.RESTARTING, State.DOWN, State.DOWN_FOR_A_DAY, State.NEVER_SEEN));
            default -> {}
        }
        return states;
    }

    private static Set<State> without(Set<State> all, State... omitted) {
        Set<State> rest = EnumSet.copyOf(all);
        List.of(omitted).forEach(rest::remove);
        return rest;
    }
}
