package io.hotfleet.planner.selection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.hotfleet.domain.catalog.Channel;
import io.hotfleet.domain.catalog.MissedBaseline;
import io.hotfleet.domain.catalog.UpdateSource;
import io.hotfleet.domain.fleet.Policy.OutOfBand;
import io.hotfleet.planner.decision.Scene;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.planner.unit.SelectedUpdate;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class UpdateSelectorTest {
    private static final String OCTOBER = "2025-10-14T17:00:00Z";
    private static final String OCTOBER_25 = "2025-10-25T00:00:00Z";
    private static final String NOVEMBER = "2025-11-11T18:00:00Z";
    private static final String NOTHING = "nothing";

    static Stream<Arguments> onTrack() {
        return Stream.of(
                argumentSet("on track", new Scene(), NOVEMBER, "KB5068966 HOTPATCH"),
                argumentSet("a minute too early", new Scene(), "2025-11-11T17:59:00Z", NOTHING),
                argumentSet("has it", new Scene().has("KB5068966"), NOVEMBER, NOTHING),
                argumentSet("has the other of the month", new Scene().has("KB5068861"), NOVEMBER, NOTHING),
                argumentSet("baseline for all", new Scene().has("KB5065474"), OCTOBER, "KB5066835 BASELINE restart"));
    }

    static Stream<Arguments> offTrack() {
        return Stream.of(
                argumentSet(
                        "blocked",
                        new Scene().gates("VBS_NOT_RUNNING", "ARC"),
                        NOVEMBER,
                        "KB5068861 VBS_NOT_RUNNING restart"),
                argumentSet("off track", new Scene().has("KB5070881"), NOVEMBER, "KB5068861 BASELINE restart"),
                argumentSet("kept the track", new Scene().has("KB5070893"), NOVEMBER, "KB5068966 HOTPATCH"),
                argumentSet("missed a baseline", new Scene().has("KB5065474"), NOVEMBER, "KB5068861 BASELINE restart"),
                argumentSet(
                        "off track comes before the update source in the order of gates",
                        new Scene().has("KB5070881").gates("UPDATE_SOURCE"),
                        NOVEMBER,
                        "KB5068861 BASELINE restart"));
    }

    static Stream<Arguments> missedBaselines() {
        return Stream.of(
                argumentSet("a server", new Scene().has("KB5065474"), NOVEMBER, "KB5068861 BASELINE restart"),
                argumentSet(
                        "a server by policy",
                        new Scene().has("KB5065474").missedBaseline(MissedBaseline.CATCH_UP),
                        NOVEMBER,
                        "KB5066835 CATCH_UP restart"),
                argumentSet("a client", client().has("KB5065474"), NOVEMBER, "KB5066835 CATCH_UP restart"),
                argumentSet(
                        "a client by policy",
                        client().has("KB5065474").missedBaseline(MissedBaseline.CUMULATIVE),
                        NOVEMBER,
                        "KB5068861 BASELINE restart"),
                argumentSet("a client that caught up", client().has("KB5066835"), NOVEMBER, "KB5068966 HOTPATCH"),
                argumentSet(
                        "a client whose update contains the baseline",
                        client().has("KB5070773"),
                        NOVEMBER,
                        "KB5068861 BASELINE restart"),
                argumentSet(
                        "a client that a gate keeps from hotpatching",
                        client().has("KB5065474").gates("LICENCE"),
                        NOVEMBER,
                        "KB5068861 LICENCE restart"));
    }

    static Stream<Arguments> knownIssues() {
        String september = "2025-09-10T00:00:00Z";
        return Stream.of(
                argumentSet(
                        "warned of",
                        new Scene().has("KB5062553").role("hyper-v").warnOfKnownIssues(),
                        september,
                        "KB5065474 HOTPATCH"),
                argumentSet("skipped by default", new Scene().has("KB5064010").role("hyper-v"), september, NOTHING),
                argumentSet(
                        "held where it concerns",
                        new Scene().has("KB5064010").role("hyper-v").holdKnownIssues(),
                        september,
                        NOTHING),
                argumentSet(
                        "taken where it does not",
                        new Scene().has("KB5064010").holdKnownIssues(),
                        september,
                        "KB5065474 HOTPATCH"),
                argumentSet(
                        "the next month goes on",
                        new Scene().has("KB5064010").role("hyper-v").holdKnownIssues(),
                        OCTOBER,
                        "KB5066835 BASELINE restart"));
    }

    static Stream<Arguments> channels() {
        String taken = "KB5070881 OUT_OF_BAND restart";
        return Stream.of(
                argumentSet("WSUS has it, Windows Update has not", wsusAlone(), OCTOBER_25, NOTHING),
                argumentSet(
                        "a machine of WSUS takes it",
                        wsusAlone().source(UpdateSource.WSUS).gates("UPDATE_SOURCE"),
                        OCTOBER_25,
                        taken),
                argumentSet(
                        "in the cumulative strategy, too",
                        wsusAlone().source(UpdateSource.WSUS).gates("LICENCE").strategy(Strategy.CUMULATIVE),
                        OCTOBER_25,
                        taken),
                argumentSet(
                        "nobody knows where the machine looks",
                        wsusAlone().source(null).gates("UPDATE_SOURCE"),
                        OCTOBER_25,
                        NOTHING),
                argumentSet(
                        "its gates say that it looks at Windows Update by now",
                        wsusAlone().source(UpdateSource.WSUS),
                        OCTOBER_25,
                        NOTHING),
                argumentSet(
                        "a month's cumulative update that WSUS does not carry",
                        new Scene()
                                .only("KB5068861", Channel.WINDOWS_UPDATE, Channel.CATALOG)
                                .source(UpdateSource.WSUS)
                                .gates("UPDATE_SOURCE"),
                        NOVEMBER,
                        NOTHING),
                argumentSet(
                        "for hotpatch devices",
                        new Scene().only("KB5068966", Channel.HOTPATCH_DEVICES),
                        NOVEMBER,
                        "KB5068966 HOTPATCH"));
    }

    private static Scene wsusAlone() {
        return new Scene().outOfBand(OutOfBand.ALL).has("KB5070773").only("KB5070881", Channel.WSUS, Channel.CATALOG);
    }

    private static Scene client() {
        return new Scene().product("windows-11-24h2");
    }

    static Stream<Arguments> toldByTheMachine() {
        String fallsBack = "KB5068861 VBS_NOT_RUNNING restart";
        return Stream.of(
                argumentSet("lost its VBS", new Scene().live("configured"), NOVEMBER, fallsBack),
                argumentSet("has none", new Scene().live("off"), NOVEMBER, fallsBack),
                argumentSet("runs it", new Scene().live("running"), NOVEMBER, "KB5068966 HOTPATCH"),
                argumentSet("told nothing", new Scene().live(null), NOVEMBER, "KB5068966 HOTPATCH"),
                argumentSet(
                        "another gate comes first",
                        new Scene().live("off").gates("ARC"),
                        NOVEMBER,
                        "KB5068861 ARC restart"),
                argumentSet("in a rehearsal", new Scene().vbs("configured"), NOVEMBER, "KB5068966 HOTPATCH"));
    }

    static Stream<Arguments> otherStrategies() {
        return Stream.of(
                argumentSet("held", new Scene().hold().gates("ARC"), NOVEMBER, NOTHING),
                argumentSet(
                        "baselines are not held",
                        new Scene().hold().has("KB5065474").gates("ARC"),
                        NOVEMBER,
                        "KB5066835 BASELINE restart"),
                argumentSet(
                        "cumulative",
                        new Scene().strategy(Strategy.CUMULATIVE),
                        NOVEMBER,
                        "KB5068861 STRATEGY restart"),
                argumentSet(
                        "no hotpatch that month",
                        new Scene().product("windows-11-24h2").has("KB5050009"),
                        "2025-02-12T00:00:00Z",
                        "KB5051987 NO_HOTPATCH restart"));
    }

    static Stream<Arguments> outOfBand() {
        return Stream.of(
                argumentSet("out of band off", new Scene().outOfBand(OutOfBand.NONE), OCTOBER_25, NOTHING),
                argumentSet(
                        "keeps the track",
                        new Scene().outOfBand(OutOfBand.HOTPATCH_ONLY),
                        OCTOBER_25,
                        "KB5070893 OUT_OF_BAND"),
                argumentSet(
                        "restarts update servers",
                        new Scene().outOfBand(OutOfBand.HOTPATCH_ONLY).role("wsus"),
                        OCTOBER_25,
                        "KB5070893 OUT_OF_BAND restart"),
                argumentSet(
                        "not to update servers that wait",
                        new Scene()
                                .outOfBand(OutOfBand.HOTPATCH_ONLY)
                                .role("wsus")
                                .hold(),
                        OCTOBER_25,
                        NOTHING),
                argumentSet(
                        "not to blocked ones",
                        new Scene().outOfBand(OutOfBand.HOTPATCH_ONLY).gates("ARC"),
                        OCTOBER_25,
                        NOTHING));
    }

    static Stream<Arguments> outOfBandForAll() {
        return Stream.of(
                argumentSet(
                        "all, in order of date",
                        new Scene().outOfBand(OutOfBand.ALL),
                        OCTOBER_25,
                        "KB5070773 OUT_OF_BAND restart"),
                argumentSet(
                        "all, the next one",
                        new Scene().outOfBand(OutOfBand.ALL).has("KB5070773"),
                        OCTOBER_25,
                        "KB5070881 OUT_OF_BAND restart"),
                argumentSet(
                        "all, never an older one",
                        new Scene().outOfBand(OutOfBand.ALL).has("KB5070893"),
                        OCTOBER_25,
                        NOTHING),
                argumentSet(
                        "all, in the cumulative strategy",
                        new Scene()
                                .outOfBand(OutOfBand.ALL)
                                .strategy(Strategy.CUMULATIVE)
                                .has("KB5070773"),
                        OCTOBER_25,
                        "KB5070881 OUT_OF_BAND restart"),
                argumentSet(
                        "regular before out of band",
                        new Scene().outOfBand(OutOfBand.ALL).has("KB5065474"),
                        OCTOBER_25,
                        "KB5066835 BASELINE restart"),
                argumentSet(
                        "superseded out of band",
                        new Scene().outOfBand(OutOfBand.ALL).has("KB5068861"),
                        "2025-11-12T00:00:00Z",
                        NOTHING));
    }

    @ParameterizedTest
    @MethodSource({
        "onTrack",
        "offTrack",
        "missedBaselines",
        "knownIssues",
        "channels",
        "toldByTheMachine",
        "otherStrategies",
        "outOfBand",
        "outOfBandForAll"
    })
    void choosesWhatTheRulesSay(Scene scene, String at, String expected) {
        Optional<SelectedUpdate> selected = scene.selector().choose(scene.node(1), scene.member(), 0, Scene.minute(at));

        assertThat(selected.map(UpdateSelectorTest::told).orElse(NOTHING)).isEqualTo(expected);
    }

    private static String told(SelectedUpdate selected) {
        return selected.kb() + " " + selected.reason().code() + (selected.restart() ? " restart" : "");
    }
}
