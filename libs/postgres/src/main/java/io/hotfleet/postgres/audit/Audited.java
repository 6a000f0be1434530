package io.hotfleet.postgres.audit;

import jakarta.enterprise.util.Nonbinding;
import jakarta.interceptor.InterceptorBinding;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// An endpoint that changes something. It runs once the trail has the request, and answers once it has the outcome.
@InterceptorBinding
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface Audited {
    /// The kind of what it changes, as the service's SQL function `audited_state` knows it.
    @Nonbinding
    String value();
}
