package io.hotfleet.rest;

import io.hotfleet.domain.message.ProgramLocale;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import org.jspecify.annotations.NullMarked;

/// Applies the [ProgramLocale] before any other startup code formats a text.
@NullMarked
@Singleton
class ServiceLocale {
    void apply(@Observes @Priority(Integer.MIN_VALUE) StartupEvent started) {
        ProgramLocale.apply();
    }
}
