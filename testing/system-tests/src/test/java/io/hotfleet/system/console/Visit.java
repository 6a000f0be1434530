package io.hotfleet.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/// Hands tests the one [Visitor] of the run, fails those of which the browser complains, and closes a class's windows.
public final class Visit implements BeforeAllCallback, ParameterResolver, AfterEachCallback, AfterAllCallback {
    @Override
    public void beforeAll(ExtensionContext context) {
        if (present(context).isEmpty()) {
            store(context).put(Visitor.class, new Visitor());
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Visitor.class;
    }

    @Override
    public Visitor resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return present(context).orElseThrow();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        present(context).ifPresent(visitor -> {
            List<String> complaints = List.copyOf(visitor.complaints());
            visitor.complaints().clear();
            assertThat(complaints).isEmpty();
        });
    }

    @Override
    public void afterAll(ExtensionContext context) {
        present(context).ifPresent(Visitor::closeWindows);
    }

    private static Optional<Visitor> present(ExtensionContext context) {
        return Optional.ofNullable(store(context).get(Visitor.class, Visitor.class));
    }

    private static ExtensionContext.Store store(ExtensionContext context) {
        return context.getRoot().getStore(ExtensionContext.Namespace.create(Visit.class));
    }
}
