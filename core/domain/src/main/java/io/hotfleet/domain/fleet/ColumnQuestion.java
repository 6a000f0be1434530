package io.hotfleet.domain.fleet;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.message.ColumnText;
import io.hotfleet.domain.message.Message;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;

/// A question about columns that may change when, whether or together with what a server restarts.
///
/// @param headings several only for the parts of one schedule
/// @param example what the cells say
/// @param yes the choices, as in a request's `columns`, that give this answer; empty if the table must be corrected
/// @param no the same for the other answer
@NullMarked
public record ColumnQuestion(
        @Schema(required = true) Topic topic,
        @Schema(required = true) List<String> headings,
        @Schema(required = true) String example,
        @Schema(required = true) List<String> yes,
        @Schema(required = true) List<String> no,
        @Schema(required = true) Proposal proposal) {

    @Schema(name = "ColumnTopic")
    public enum Topic {
        WINDOW,
        ORDER,
        STATE,
        CLUSTER,
        PARTNERS,
        HYPERVISOR,
        INSTANCE,
        SYSTEM,
        ZONE,
        OTHER_HOURS,
        EDITION,
        SUGGESTED_SYSTEM,
        PATCH_GROUPS,
        ROLES,
        CORES,
        WITNESS,
        HOST,
        SITE,
        RACK,
        NAME,
        ENVIRONMENT,
        DOUBTFUL_CLUSTER,
        VALUES,
        DOMAIN
    }

    @Schema(name = "ProposedAnswer")
    public enum Proposal {
        YES,
        NO,
        /// A wrong guess either way would restart servers outside their hours.
        NONE;

        public static Proposal of(boolean yes) {
            return yes ? YES : NO;
        }
    }

    public List<String> proposed() {
        return switch (proposal) {
            case YES -> yes;
            case NO -> no;
            case NONE -> List.of();
        };
    }

    /// Whether the proposed answer only makes servers take turns. It then applies unless the user gives the other one.
    public boolean onlyKeepsApart() {
        return proposal == Proposal.YES && (topic == Topic.PARTNERS || topic == Topic.DOUBTFUL_CLUSTER);
    }

    /// Sites and racks only matter for what a failure would stop.
    public boolean canChangeRestart() {
        return topic != Topic.SITE && topic != Topic.RACK;
    }

    public Message words() {
        ColumnText text =
                switch (topic) {
                    case WINDOW -> yes.isEmpty() ? ColumnText.ASK_UNREADABLE_WINDOW : ColumnText.ASK_WINDOW;
                    case ORDER ->
                        yes.contains(ColumnUse.NEEDS.of(headings.getFirst()))
                                ? ColumnText.ASK_NEEDS
                                : ColumnText.ASK_ORDER;
                    case STATE -> aboutStates();
                    case CLUSTER -> ColumnText.ASK_CLUSTER;
                    case PARTNERS ->
                        yes.contains(ColumnUse.POOL.of(headings.getFirst()))
                                ? ColumnText.ASK_POOL
                                : ColumnText.ASK_PARTNERS;
                    case HYPERVISOR -> ColumnText.ASK_HYPERVISOR;
                    case INSTANCE -> ColumnText.ASK_INSTANCE;
                    case SYSTEM -> ColumnText.ASK_SYSTEM;
                    case OTHER_HOURS -> ColumnText.ASK_OTHER_HOURS;
                    case WITNESS -> ColumnText.ASK_WITNESS;
                    case HOST -> ColumnText.ASK_HOST;
                    case SITE -> ColumnText.ASK_SITE;
                    case RACK -> ColumnText.ASK_RACK;
                    case NAME -> ColumnText.ASK_NAME;
                    case ZONE -> ColumnText.ASK_ZONE;
                    case EDITION -> ColumnText.ASK_EDITION;
                    case SUGGESTED_SYSTEM -> ColumnText.ASK_SUGGESTED_SYSTEM;
                    case PATCH_GROUPS -> ColumnText.ASK_PATCH_GROUPS;
                    case ROLES -> ColumnText.ASK_ROLES;
                    case CORES -> ColumnText.ASK_CORES;
                    case ENVIRONMENT -> ColumnText.ASK_ENVIRONMENT;
                    case DOUBTFUL_CLUSTER -> ColumnText.ASK_DOUBTFUL_CLUSTER;
                    case VALUES -> ColumnText.ASK_VALUES;
                    case DOMAIN -> ColumnText.ASK_DOMAIN;
                };
        return text.of(
                Message.joined(
                        ", ",
                        headings.stream().map(ColumnText.QUOTED_HEADING::of).toList()),
                example);
    }

    /// The question, and the command's options for either answer.
    public Message withOptions() {
        ColumnText answers =
                switch (proposal) {
                    case YES -> ColumnText.PROPOSING_YES;
                    case NO -> ColumnText.PROPOSING_NO;
                    case NONE -> ColumnText.PROPOSING_NEITHER;
                };
        Message both = answers.of(
                words(),
                yes.isEmpty() ? ColumnText.WRITE_THE_WINDOW.of() : TableAnswers.options(yes),
                no.isEmpty() ? ColumnText.STATE_THE_SYSTEM.of() : TableAnswers.options(no));
        return readsStates()
                ? ColumnText.KEEPING_A_STATE.of(
                        both, TableAnswers.option(TableAnswers.value(headings.getFirst(), "STATE", TableAnswers.KEEP)))
                : both;
    }

    private ColumnText aboutStates() {
        if (readsStates()) {
            return ColumnText.ASK_STATE;
        }
        return yes.stream().anyMatch(choice -> choice.startsWith(TableChoices.KEEP))
                ? ColumnText.ASK_IN_SERVICE
                : ColumnText.ASK_EXEMPT;
    }

    private boolean readsStates() {
        return yes.contains(ColumnUse.STATE.of(headings.getFirst()));
    }

    /// Identifies the question among those of one upload.
    public String key() {
        return topic + " " + headings.getFirst();
    }

    public Diagnostic warning() {
        return Diagnostic.of(DiagnosticCode.COLUMN_QUESTION, withOptions());
    }

    /// Says that the proposed answer of a question that [#onlyKeepsApart] was given, and how to decline it.
    public Diagnostic assumption() {
        return Diagnostic.of(DiagnosticCode.COLUMN_KEEPS_APART, headings.getFirst(), example, TableAnswers.options(no));
    }

    /// A registered machine cannot join a cluster, but it can be kept apart from others.
    public ColumnQuestion forLiveFleet() {
        if (topic != Topic.CLUSTER) {
            return this;
        }
        String heading = headings.getFirst();
        ColumnUse use =
                yes.contains(ColumnUse.CLUSTER_NOTES.of(heading)) ? ColumnUse.PARTNER_NOTES : ColumnUse.NEVER_TOGETHER;
        return new ColumnQuestion(Topic.PARTNERS, headings, example, List.of(use.of(heading)), no, proposal);
    }

    boolean hasAllFields() {
        return Stream.of(topic, headings, example, yes, no, proposal).allMatch(Objects::nonNull)
                && !headings.isEmpty()
                && headings.stream().allMatch(Objects::nonNull)
                && TableChoices.allMatch(yes, TableChoices.MAPPING)
                && TableChoices.allMatch(no, TableChoices.MAPPING);
    }
}
