package io.hotfleet.planner.live;

import io.hotfleet.planner.live.SmallEstate.Layout;
import io.hotfleet.planner.live.SmallEstate.State;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A written-out question of [RestartCheckTest], for the reason of a refusal or for a rule that the enumerated layouts
/// do not reach. The expected answers follow docs/clusters.md and docs/hosts.md.
///
/// @param expected a part of the reason, or `permitted`
record RestartCase(Layout layout, Map<String, State> states, String asking, String expected) {
    static final String PERMITTED = "permitted";

    private static final String TABLE = """
            NODES_WITHOUT_SPARE_VOTE   |                                  | guest | would lose quorum without guest
            NODES_WITHOUT_SPARE_VOTE   |                                  | host  | would stop sql
            POOL_WITHOUT_SPARE_VOTE    |                                  | guest | Storage Spaces Direct pool
            WITNESS_WITHOUT_SPARE_VOTE |                                  | guest | without its witness
            WITNESS_WITHOUT_SPARE_VOTE |                                  | host  | would stop sql
            GROUP_WITHOUT_SPARE_MEMBER |                                  | guest | needs 2
            GROUP_WITHOUT_SPARE_MEMBER |                                  | host  | would stop web
            CLUSTER                    | sql WITNESS_FAILED               | guest | witness of
            CLUSTER                    | sql WITNESS_FAILED               | host  | witness
            CLUSTER                    | sql RESYNCHRONISING              | guest | soak
            CLUSTER                    | sql RESYNCHRONISING              | host  | soak
            PAIR                       | host RESTARTING                  | guest | host of guest
            PAIR                       | host DOWN, guest DOWN            | guest | host of guest is down
            PAIR                       | host JUST_RESTARTED              | host  | guest is not back
            PAIR                       | guest ON_HOLD                    | host  | change freeze
            PAIR                       | guest HOTPATCHING                | host  | is being updated
            PAIR                       | guest HOLDS_SLOT                 | host  | is being updated
            PAIR                       | guest STILL_INSTALLING           | host  | longer than expected
            PAIR                       | guest OVERDUE                    | host  | permitted
            PAIR_ON_ONE_HOST           |                                  | host  | would stop web
            PROPOSED_ON_ONE_HOST       |                                  | host  | permitted
            PROPOSED_ON_ONE_HOST       | partner DOWN                     | host  | permitted
            PAIR_ON_ONE_HOST           | partner DOWN                     | guest | partner is down
            PROPOSED_ON_ONE_HOST       | partner RESTARTING               | host  | is being updated
            SERVICE_ON_ONE_HOST        |                                  | host  | would stop web
            ALLOWED_OUTAGE             |                                  | host  | permitted
            ALLOWED_OUTAGE             | partner DOWN                     | host  | permitted
            SERVICE_ON_THE_ONLY_HOST   |                                  | host  | permitted
            TWO_OF_THREE               | third DOWN, partner DOWN         | third | permitted
            TWO_OF_THREE               | partner HOLDS_SLOT, third DOWN   | third | partner holds a restart slot
            CONTROLLERS                | partner OUTSIDE_CLUSTER          | guest | permitted
            """;

    static List<RestartCase> all() {
        return TABLE.lines().map(RestartCase::parse).toList();
    }

    private static RestartCase parse(String line) {
        String[] cells = line.split(" *\\| *", -1);
        Map<String, State> states = new TreeMap<>();
        for (String entry : cells[1].isEmpty() ? new String[0] : cells[1].split(", ", -1)) {
            String[] words = entry.split(" ", -1);
            states.put(words[0], State.valueOf(words[1]));
        }
        return new RestartCase(Layout.valueOf(cells[0]), states, cells[2], cells[3]);
    }

    SmallEstate estate() {
        return new SmallEstate(layout, states);
    }
}
