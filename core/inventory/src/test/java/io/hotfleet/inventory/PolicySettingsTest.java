package io.hotfleet.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.FailureGate;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.SettingType;
import io.hotfleet.domain.message.CommonText;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.junit.jupiter.api.Test;

/// The table of settings against everything that must agree with it, and the rules by which settings are merged.
class PolicySettingsTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String PILOTS =
            "rings: [{name: pilot, machines: [a], extraWindow: wed 19:00 4h}, {name: all, share: 100%}]";

    @Test
    void bothRecordsHaveExactlyTheSettingsOfTheTable() {
        for (Class<?> type : List.of(Policy.class, DeclaredPolicy.class)) {
            assertThat(type.getRecordComponents())
                    .extracting(RecordComponent::getName)
                    .containsExactlyInAnyOrderElementsOf(
                            PolicySetting.ALL.stream().map(PolicySetting::field).toList());
        }
    }

    @Test
    void everySettingPassesTheSchemaAndReachesItsOwnJsonField() {
        for (PolicySetting<?> setting : PolicySetting.ALL) {
            if (setting.scope() == PolicySetting.Scope.REST_ONLY) {
                continue;
            }
            samples(setting.type()).forEach((written, sent) -> {
                String gate = setting.key().equals("onFailure") ? ", failureGate: {number: 0}" : "";
                String yaml = (setting.isOwnSection() ? "servers: [a]\n%s: %s%s" : "servers: [a]\npolicy: {%s: %s%s}")
                        .formatted(setting.key(), written, gate);
                DeclaredPolicy stated = Sources.read(yaml).statedPolicy();

                assertThat(FleetSchema.load().complaints(yaml)).as(yaml).isEmpty();
                for (Object policy : List.of(stated, stated.ofNewFleet())) {
                    assertThat(JSON.valueToTree(policy)
                                    .path(setting.field())
                                    .toString()
                                    .replace("\"", ""))
                            .as(yaml)
                            .isEqualTo(sent);
                }
            });
        }
    }

    @Test
    void everySettingIsLabelledAndDescribed() throws IOException {
        String manual = Files.readString(Path.of("../../docs/fleet-file.md"));
        for (PolicySetting<?> setting : PolicySetting.ALL) {
            assertThat(setting.label().is(CommonText.BILINGUAL))
                    .as("%s has a label", setting)
                    .isTrue();
            assertThat(setting.description()).as("%s", setting).endsWith(".");
            if (setting.scope() != PolicySetting.Scope.REST_ONLY && setting.hasKeyInFiles()) {
                assertThat(manual).contains("`" + setting.key() + "`");
            }
            if (setting.formPart() != PolicySetting.FormPart.NONE
                    && setting.type() instanceof SettingType.Choice<?> choice) {
                assertThat(choice.constants())
                        .as("the choices of %s have their words in ChangeText", setting)
                        .noneMatch(constant -> ChangeWords.value(constant).is(CommonText.VERBATIM));
            }
        }
    }

    @Test
    void openApiStatesTheLimitsOfTheDeclaration() {
        for (Class<?> type : List.of(Policy.class, DeclaredPolicy.class)) {
            Map<String, RecordComponent> components = Stream.of(type.getRecordComponents())
                    .collect(Collectors.toMap(RecordComponent::getName, component -> component));
            for (PolicySetting<?> setting : PolicySetting.ALL) {
                Schema schema = components.get(setting.field()).getAccessor().getAnnotation(Schema.class);
                switch (setting.type()) {
                    case SettingType.Count(int max) ->
                        assertThat(schema.maximum()).isEqualTo("" + max);
                    case SettingType.Minutes() -> assertThat(schema.maximum()).isEqualTo("" + Policy.MINUTES_MAX);
                    case SettingType.Texts texts ->
                        assertThat(schema.maxItems()).isEqualTo(texts.max());
                    default -> {}
                }
            }
        }
    }

    @Test
    void hotpatchWindowTakesAScheduleWhichAChoiceRemoves() {
        String evenings = "hotpatchWindow: mon-fri 18:00-23:00";
        Policy live =
                stated(evenings).appliedTo(stated("hotpatchWindow: ignore").ofNewFleet(), DeclaredPolicy.NONE);

        assertThat(live.hotpatchSchedule()).isEqualTo("mon-fri 18:00-23:00");
        assertThat(live.hotpatchesAtAnyTime()).isFalse();
        assertThat(stated("").appliedTo(live, DeclaredPolicy.NONE)).isEqualTo(live);
        assertThat(stated("").appliedTo(live, stated(evenings)).hotpatchSchedule())
                .isNull();
        assertThat(stated("hotpatchWindow: keep")
                        .appliedTo(live, DeclaredPolicy.NONE)
                        .hotpatchSchedule())
                .isNull();
        assertThat(stated(evenings).and(stated("hotpatchWindow: ignore"))).isEqualTo(stated("hotpatchWindow: ignore"));
        assertThat(stated("hotpatchWindow: {day: weekdays, start: '18:00', hours: 5}")
                        .hotpatchSchedule())
                .isNotNull();
        assertThat(FleetSchema.load().complaints("policy: {%s, %s}".formatted(evenings, PILOTS)))
                .isEmpty();
    }

    @Test
    void wrongExtraWindowsAreRefusedWithTheirCause() {
        Map.of(
                        "hotpatchWindow: ignor", "did you mean ignore?",
                        "hotpatchWindow: evenings", "a name under schedules",
                        "hotpatchWindow: mon-fri 25:00-26:00", "policy.hotpatchWindow",
                        "hotpatchWindow: ignore, hotpatchSchedule: wed 19:00 4h", "remove their schedule",
                        "rings: [{name: all, share: 100%, extraWindow: wed 19:00 4h}]", "machines or roles")
                .forEach((settings, cause) ->
                        assertThatThrownBy(() -> stated(settings)).hasMessageContaining(cause));
    }

    @Test
    void addingAnExtraWindowRemovesAProtection() {
        Policy plain = stated(PILOTS.replace(", extraWindow: wed 19:00 4h", "")).ofNewFleet();
        Policy prompt = stated(PILOTS + ", hotpatchWindow: mon-fri 18:00-23:00").ofNewFleet();
        Policy anyTime = stated(PILOTS + ", hotpatchWindow: ignore").ofNewFleet();

        assertThat(prompt.extraWindows()).isEqualTo(Map.of("pilot", "wed 19:00 4h"));
        assertThat(PolicySetting.ALL)
                .filteredOn(setting -> setting.isWeakened(plain, prompt))
                .containsExactly(PolicySetting.HOTPATCH_SCHEDULE, PolicySetting.EXTRA_WINDOWS);
        assertThat(PolicySetting.ALL)
                .noneMatch(setting -> setting.isWeakened(prompt, plain) || setting.isWeakened(anyTime, prompt));
    }

    @Test
    void aBadHealthCheckIsRefusedWithItsCause() {
        Map.of(
                        "{name: a}",
                        "either tcp",
                        "{name: a b, tcp: 1}",
                        "needs a name",
                        "{name: a, tcp: 1}, {name: A, tcp: 2}",
                        "appears twice",
                        "{name: a, tcp: 1, status: 200}",
                        "only with http",
                        "{name: a, http: /health}",
                        "needs a URL",
                        "{name: a, http: 'http://me:secret@localhost/'}",
                        "no user name")
                .forEach((checks, cause) -> assertThatThrownBy(() -> stated("healthChecks: [" + checks + "]"))
                        .hasMessageContaining(cause));
    }

    @Test
    void anAutomaticGateTakesNoLimit() {
        assertThatThrownBy(() -> stated("failureGate: {auto: true, number: 2}"))
                .hasMessageContaining("either auto or a limit");
        assertThatThrownBy(() -> stated("failureGate: 2")).hasMessageContaining("auto, or a limit such as");
    }

    @Test
    void eachGateHasOneFormInJson() throws IOException {
        assertThat(JSON.readValue("{\"auto\": true}", FailureGate.class)).isEqualTo(FailureGate.AUTO);
        assertThat(JSON.readValue("{\"number\": 0, \"auto\": false}", FailureGate.class))
                .isEqualTo(new FailureGate(0, null));
    }

    @Test
    void omittedSettingsAreNotStated() {
        assertThat(JSON.valueToTree(stated("")).toString()).isEqualTo("{}");
    }

    @Test
    void aLaterFileReplacesOnlyTheSettingsThatItStates() {
        assertThat(stated("installer: external, slotsMax: 5").and(stated("slotsMax: 1")))
                .isEqualTo(stated("installer: external, slotsMax: 1"));
    }

    @Test
    void aDeletedLineReturnsToItsDefaultButLiveOnlySettingsAndEditsStay() {
        DeclaredPolicy previous = stated("clusterSoak: 1h, knownIssues: hold, approvalRequired: true");
        Policy live = previous.ofNewFleet().with(PolicySetting.FAILURE_GATE, new FailureGate(0, null));

        assertThat(stated("outOfBand: all").appliedTo(live, previous))
                .isEqualTo(stated("outOfBand: all, approvalRequired: true, failureGate: {number: 0}")
                        .ofNewFleet());
    }

    @Test
    void anExtraWindowFromElsewhereEndsWhenAFileNamesOtherMachinesInItsRing() {
        String rings = "rings: [{name: pilot, %s, soak: %s}, {name: broad, share: 100%%}]";
        Policy live = stated(rings.formatted("machines: [a, b], extraWindow: thursday 19:00-23:00", "2d"))
                .ofNewFleet();
        DeclaredPolicy older = stated(rings.formatted("share: 10%", "2d"));

        assertThat(older.appliedTo(live, older)).isEqualTo(older.ofNewFleet());
        assertThat(stated("").appliedTo(live, older).extraWindows()).isNull();
        assertThat(stated(rings.formatted("machines: [a, c]", "2d"))
                        .appliedTo(live, older)
                        .extraWindows())
                .isNull();
        assertThat(stated(rings.formatted("machines: [b, a]", "3d"))
                        .appliedTo(live, older)
                        .extraWindows())
                .containsOnlyKeys("pilot");
        assertThat(stated("").appliedTo(live, DeclaredPolicy.NONE)).isEqualTo(live);
    }

    @Test
    void assumptionsAreStoredWithoutThoseOfRehearsals() throws IOException {
        String stored = JSON.writeValueAsString(
                Sources.read("servers: [a]\nassumptions: {restart: 1m, softRestart: 20s, otherRestartsPerYear: 2}")
                        .assumptions());

        assertThat(stored).doesNotContain("softRestart", "otherRestarts");
        assertThat(JSON.readValue(stored, Assumptions.class))
                .isEqualTo(
                        Sources.read("servers: [a]\nassumptions: {restart: 1m}").assumptions());
    }

    private static DeclaredPolicy stated(String settings) {
        return Sources.read("servers: [a]\npolicy: {%s}".formatted(settings)).statedPolicy();
    }

    /// Values as a file spells them, each with its JSON without quotes.
    private static Map<String, String> samples(SettingType<?> type) {
        return switch (type) {
            case SettingType.Choice<?> choice ->
                choice.words().stream().collect(Collectors.toMap(word -> word, word -> word));
            case SettingType.Flag() -> Map.of("true", "true", "false", "false");
            case SettingType.Count(int max) -> Map.of("0", "0", "" + max, "" + max);
            case SettingType.Minutes() -> Map.of("0m", "0", "2h", "120", "366d", "527040");
            case SettingType.Rings() ->
                Map.of("[{name: r, share: 100%, soak: 1h}]", "[{name:r,sharePercent:100.0,soakMinutes:60}]");
            case SettingType.Placements() -> Map.of();
            case SettingType.Applications() -> Map.of();
            case SettingType.Orders() -> Map.of("[{first: [a], then: [b*]}]", "[{first:[a],then:[b*]}]");
            case SettingType.Gate() ->
                Map.of(
                        "{number: 1, share: 5%}",
                        "{number:1,sharePercent:5.0}", "auto", "{number:0,sharePercent:null,auto:true}");
            // Files state these in several places, which SchedulesTest covers.
            case SettingType.Timing<?> _ -> Map.of();
            case SettingType.Tables() ->
                Map.of(
                        "{leaveOut: [auto], rings: [{group: a, ring: b}]}",
                        "{leaveOut:[auto],rings:[{group:a,ring:b}]}");
            case SettingType.Texts texts -> Map.of("[" + texts.example() + "]", "[" + texts.example() + "]");
            case SettingType.Steps() ->
                Map.of(
                        "[{name: backup}, {name: snapshot, roles: [DC], takes: 2m, keep: 2d, ifUnanswered: continue}]",
                        "[{name:backup,takesMinutes:1,keepMinutes:0,ifUnanswered:wait},{name:snapshot,roles:[domain-controller],takesMinutes:2,keepMinutes:2880,ifUnanswered:continue}]");
            case SettingType.Checks() ->
                Map.of(
                        "[{name: ldap, role: DC, tcp: 389}, {name: shop, http: 'https://shop/up', status: 401}]",
                        "[{name:ldap,role:domain-controller,tcp:389},{name:shop,http:https://shop/up,status:401}]");
        };
    }
}
