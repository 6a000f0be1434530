package io.hotfleet.report.check;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.eligibility.Remedy;
import io.hotfleet.domain.eligibility.Step;
import io.hotfleet.domain.message.CheckText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.report.rehearsal.WorkListSection;
import io.hotfleet.report.wording.UnknownGate;
import io.hotfleet.report.wording.Words;
import java.util.List;

/// Why one machine can hotpatch or cannot, at one instant: verdict, evidence, track, gates, and what to do first.
///
/// @param at the instant asked for, ISO 8601 in UTC
/// @param status ELIGIBLE | BLOCKED | UNKNOWN
/// @param facts everything known, and who told it
/// @param gates those that do not pass, in order
/// @param next absent where nothing is to be done
/// @param knownIssues those of what is installed that concern the machine and are not cured; absent where nobody knows
///     what is installed
/// @param remarks the lines of the files and the catalogue that name the machine
/// @param diagnostics the remarks as data; each lists only this machine
public record Explanation(
        String machine,
        @JsonInclude(JsonInclude.Include.NON_NULL) String cluster,
        String product,
        String at,
        String status,
        String verdict,
        List<Fact> facts,
        Track track,
        List<Gate> gates,
        @JsonInclude(JsonInclude.Include.NON_NULL) Next next,
        @JsonInclude(JsonInclude.Include.NON_NULL) List<KnownIssue> knownIssues,
        List<String> remarks,
        List<Diagnostic> diagnostics,
        @JsonInclude(JsonInclude.Include.NON_NULL) Message verdictMessage) {
    public Message conclusion() {
        return cumulativeOnly() ? CheckText.CUMULATIVE_ONLY.of(machine) : Message.beside(verdict, verdictMessage);
    }

    /// Whether its version of Windows cannot be hotpatched.
    public boolean cumulativeOnly() {
        return gates.stream().anyMatch(Gate::needsUpgrade);
    }

    /// The gates that people are shown. The others do not matter until Windows is upgraded.
    public List<Gate> relevantGates() {
        return cumulativeOnly() ? gates.stream().filter(Gate::needsUpgrade).toList() : gates;
    }

    /// @param value `unknown` where nobody knows
    /// @param told empty where the value is what a fleet file means by leaving it out
    public record Fact(String fact, String value, List<Told> told) {}

    /// @param counts whether it is what holds
    public record Told(
            String place,
            String value,
            boolean counts,
            @JsonInclude(JsonInclude.Include.NON_NULL) Message placeMessage) {
        public static Told of(Message place, String value, boolean counts) {
            return new Told(place.toString(), value, counts, Message.unlessVerbatim(place));
        }

        public Message source() {
            return Message.orVerbatim(place, placeMessage);
        }
    }

    /// @param answer on | off | unknown | none: no track leads to hotpatches, whatever is installed
    /// @param kb the one that decides; `unknown`, or absent where a fleet file leaves it out
    /// @param history the releases that it has, as far as the catalogue knows them, in order of release
    public record Track(
            String answer,
            @JsonInclude(JsonInclude.Include.NON_NULL) String kb,
            List<Installed> history) {}

    /// @param released a date; absent where nobody knows it
    /// @param effect KEEPS | BREAKS | SETS: what it does to the track
    public record Installed(
            String kb,
            @JsonInclude(JsonInclude.Include.NON_NULL) String released,
            String kind,
            String effect,
            boolean decides) {}

    /// @param answer FAIL | UNKNOWN
    public record Gate(
            String gate,
            String answer,
            String meaning,
            @JsonInclude(JsonInclude.Include.NON_NULL) String found,
            @JsonInclude(JsonInclude.Include.NON_NULL) String wanted,
            @JsonInclude(JsonInclude.Include.NON_NULL) String remedy,
            boolean restart,
            @JsonInclude(JsonInclude.Include.NON_NULL) String command,
            @JsonInclude(JsonInclude.Include.NON_NULL) Message foundMessage,
            @JsonInclude(JsonInclude.Include.NON_NULL) Message wantedMessage) {
        /// With what the gate's name stands for, or what nobody knows.
        public Gate {
            meaning = meaning != null ? meaning : answer.equals("UNKNOWN") ? UnknownGate.words(gate) : Words.gate(gate);
        }

        private boolean needsUpgrade() {
            return Remedy.UPGRADE_TO_SERVER_2025.name().equals(remedy);
        }

        public Message whatItMeans() {
            return Message.beside(meaning, UnknownGate.message(gate));
        }

        public Message whatIsFound() {
            return "unknown".equals(found) ? Message.english(found) : Message.orVerbatim(found, foundMessage);
        }

        public Message whatIsWanted() {
            return Message.orVerbatim(wanted, wantedMessage);
        }
    }

    /// A fault that came with a release.
    ///
    /// @param roles of the machines that it concerns; empty for all
    /// @param builds of Windows that it concerns; empty for all
    /// @param fixedBy each of them cures it, as does any later cumulative update
    public record KnownIssue(
            String kb, String symptom, List<String> roles, List<Integer> builds, List<Update> fixedBy) {}

    /// How the machine gets a release.
    ///
    /// @param released a date; absent where nobody knows it
    /// @param channels WINDOWS_UPDATE | WSUS | CATALOG | HOTPATCH_DEVICES; absent where nobody told: it counts as
    ///     coming everywhere
    /// @param offered yes | no | unknown: whether the machine finds it where it looks for updates
    public record Update(
            String kb,
            @JsonInclude(JsonInclude.Include.NON_NULL) String released,
            @JsonInclude(JsonInclude.Include.NON_NULL) List<String> channels,
            String offered) {}

    /// @param step in words
    /// @param cost what it takes, in words
    /// @param update the release that is to be installed; absent where the step is another one
    public record Next(
            String gate,
            String remedy,
            String step,
            boolean restart,
            String cost,
            @JsonInclude(JsonInclude.Include.NON_NULL) String command,
            @JsonInclude(JsonInclude.Include.NON_NULL) Update update,
            List<Step> steps,
            @JsonInclude(JsonInclude.Include.NON_NULL) Message costMessage) {
        public Next {
            steps = steps == null ? List.of() : steps;
            step = step == null ? WorkListSection.remedy(remedy) : step;
        }

        public Message effort() {
            return Message.beside(cost, costMessage);
        }
    }
}
