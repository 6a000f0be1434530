package io.hotfleet.patch.inventory;

import io.hotfleet.patch.fleet.LiveTransaction;

/// The e-mail and Teams targets whose latest attempt failed, or that have missed a message.
public final class FailingTargets {
    private static final String FAILING_TARGETS = """
            select from message_target t where fleet = $1 and (error is not null
                or exists (select from delivery where fleet = $1 and webhook = t.webhook and state = 'DEAD'))""";

    private FailingTargets() {}

    public static int count(LiveTransaction in) {
        return in.sql().rows(FAILING_TARGETS, in.fleet()).size();
    }
}
