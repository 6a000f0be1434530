package io.hotfleet.report;

import static io.hotfleet.report.Language.tr;

import io.hotfleet.domain.eligibility.Gate;

/// What nobody knows where the answer of a gate is unknown: no failure, and not said like one.
final class UnknownGate {

    private UnknownGate() {}

    static String words(String gate) {
        return tr("nobody knows %s", tr(Gate.named(gate).map(Gate::question).orElse("what it asks for")));
    }
}
