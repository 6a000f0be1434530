package io.hotfleet.patch.fleet.declaration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.apply.ApplyResult;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.patch.fleet.body.FleetBody;
import io.hotfleet.patch.fleet.edit.StatedPolicy;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.rest.Faults;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.StrictJson;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Whatever the service accepts as a policy survives a file, and a request that omits some of it.
@Tag("thorough")
class PolicyRoundTripTest {
    private static final JsonMapper JSON =
            JsonMapper.builder().findAndAddModules().build();
    private static final List<String> KEPT_IF_OMITTED =
            List.of("pilotRoles", "hotpatchSchedule", "tables", "extraWindows");
    private static final String PILOTS = """
            {"pilotRoles": "declared", "hotpatchSchedule": "mon-fri 18:00-23:00", "tables": {"leaveOut": ["auto"]},
             "rings": [{"name": "test", "machines": ["a"]}, {"name": "early", "sharePercent": 20, "pilot": false},
                       {"name": "broad", "sharePercent": 100}]}""";

    private final FilesInMemory live = new FilesInMemory();

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("hotfleet.export.seeds", 100));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void acceptedPolicySurvivesAFileAndARequestWithOmissions(long seed) {
        Policy policy = randomLivePolicy(seed);
        String file = new FleetExport(live.fleet, live.facts).text();

        Policy checked = FleetReader.read(List.of(new Source("a.yaml", () -> bytes(file), List.of())))
                .statedPolicy()
                .ofNewFleet();
        ApplyResult again = live.apply(true, file);

        assertThat(again.changes()).as(file).isEmpty();
        assertThat(again.review().risks()).as(file).isEmpty();
        for (PolicySetting<?> setting : PolicySetting.ALL) {
            assertThat((Object) setting.inEffect(policy())).as(file).isEqualTo(setting.inEffect(policy));
        }
        // The live fleet keeps what a file omits, so only a new fleet shows that the file is complete.
        assertThat(meaning(checked)).as(file).isEqualTo(meaning(policy));
        assertThat(stated(withOmissions(policy)).appliedTo(policy, List.of()))
                .as("written back with omissions")
                .isEqualTo(policy);
    }

    @Test
    void generatorReachesEverySetting() {
        Set<PolicySetting<?>> reached = new HashSet<>();
        for (long seed = 0; seed < 30 && reached.size() < PolicySetting.ALL.size() - 1; seed++) {
            Policy policy = new PolicyRoundTripTest().randomLivePolicy(seed);
            PolicySetting.ALL.stream()
                    .filter(setting -> !Objects.equals(setting.inEffect(policy), setting.fallback()))
                    .forEach(reached::add);
        }
        assertThat(PolicySetting.ALL)
                .filteredOn(setting -> !reached.contains(setting))
                .containsExactly(PolicySetting.COORDINATION);
    }

    /// The case s18.
    @Test
    void requestWithOneFieldKeepsEverythingElse() throws IOException {
        Policy policy = JSON.readValue(PILOTS, Policy.class);

        assertThat(stated(JSON.readTree("{\"deadlineMinutes\": 20160, \"rings\": null, \"pilotRoles\": null}"))
                        .appliedTo(policy, List.of()))
                .isEqualTo(policy.with(PolicySetting.DEADLINE, 20_160));
    }

    @Test
    void ringKeepsOmittedFieldsByItsNameAndNotByItsPlace() throws IOException {
        Policy policy = JSON.readValue(PILOTS, Policy.class);
        ObjectNode renaming = withOmissions(policy);
        renaming.withObject("/rings/1").put("name", "second");
        ObjectNode adding = withOmissions(policy);
        adding.withArray("rings").insertObject(2).put("name", "third").put("sharePercent", 50);

        assertThat(stated(renaming).appliedTo(policy, List.of()).rings().get(1))
                .extracting(Policy.Ring::name, Policy.Ring::sharePercent, Policy.Ring::pilot)
                .containsExactly("second", 20.0, null);
        assertThat(stated(adding).appliedTo(policy, List.of()).rings())
                .map(Policy.Ring::pilot)
                .containsExactly(null, false, null, null);
    }

    @Test
    void resetRemovesWhatAnOmissionKeeps() throws IOException {
        Policy policy = JSON.readValue(PILOTS, Policy.class);
        StatedPolicy sent = stated(withOmissions(policy));

        assertThat(sent.appliedTo(policy, List.of("pilotRoles", "hotpatchSchedule", "tables", "rings")))
                .isEqualTo(sent.policy());
        assertThatThrownBy(() -> sent.appliedTo(policy, List.of("deadline"))).isInstanceOf(ProblemException.class);
    }

    private Policy randomLivePolicy(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        live.apply(false, RandomPolicies.FLEET);
        for (PolicySetting<?> setting : PolicySetting.ALL) {
            for (int tries = random.nextInt(5); tries > 0; tries--) {
                Policy wanted = new RandomPolicies(random).changed(policy(), setting);
                if (isAccepted(wanted)) {
                    break;
                }
            }
        }
        return policy();
    }

    /// Takes the steps of `PUT /policy`.
    private boolean isAccepted(Policy wanted) {
        try {
            Policy policy = stated(JSON.valueToTree(wanted))
                    .appliedTo(
                            policy(),
                            PolicySetting.ALL.stream().map(PolicySetting::field).toList());
            Faults faults = new Faults();
            FleetBody.check(faults, policy, "");
            faults.throwIfAny();
            live.fleet.setPolicy(policy);
            return true;
        } catch (ProblemException | InvalidInput | ActionRefused refused) {
            return false;
        }
    }

    private Policy policy() {
        return live.fleet.model().plan().definition().policy();
    }

    /// Without the differences in spelling that `apply` ignores.
    private static JsonNode meaning(Policy policy) {
        ObjectNode json = JSON.valueToTree(Policy.of(setting -> setting.inEffect(policy)));
        json.put("zone", policy.zoneId().getId());
        for (int ring = 0; ring < policy.rings().size(); ring++) {
            json.withObject("/rings/" + ring).put("name", policy.ringName(ring));
        }
        if (policy.failureGate() != null) {
            json.set("failureGate", JSON.valueToTree(policy.failureGate().withSomeLimit()));
        }
        return json;
    }

    private static ObjectNode withOmissions(Policy policy) {
        ObjectNode json = JSON.valueToTree(policy);
        json.remove(KEPT_IF_OMITTED);
        json.path("rings").forEach(ring -> ((ObjectNode) ring).remove("pilot"));
        return json;
    }

    private static StatedPolicy stated(JsonNode json) {
        return StrictJson.read(bytes(json.toString()), StatedPolicy.class);
    }

    private static ByteArrayInputStream bytes(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }
}
