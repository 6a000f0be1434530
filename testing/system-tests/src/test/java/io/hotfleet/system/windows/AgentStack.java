package io.hotfleet.system.windows;

import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.SharedStack;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// The stack that the agents' tests share. They run beside the browser tests, whose pages would show their fleets.
final class AgentStack implements BeforeAllCallback {
    static final Cli CLI = Cli.inTarget("shared agents home");

    @Override
    public void beforeAll(ExtensionContext context) {
        SharedStack.upUntilTheEnd(CLI, context);
    }

    static void discard(ExtensionContext context) {
        SharedStack.discard(CLI, context);
        WindowsFleet.forget(CLI);
    }
}
