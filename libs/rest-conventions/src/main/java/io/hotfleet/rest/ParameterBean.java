package io.hotfleet.rest;

import org.jspecify.annotations.NullMarked;

/// A `@BeanParam` with constraints. Its faults name a parameter, and not a place in a body.
@NullMarked
public interface ParameterBean {}
