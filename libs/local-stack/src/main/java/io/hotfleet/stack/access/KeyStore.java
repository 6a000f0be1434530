package io.hotfleet.stack.access;

import java.util.Map;
import java.util.function.UnaryOperator;

/// Where a key lies, with what belongs to it.
public interface KeyStore {
    /// What is there, as text.
    Map<KeyFile, String> read();

    /// Changes what is there, while nobody else does.
    void change(UnaryOperator<Map<KeyFile, String>> change);

    /// Records that a token was issued or revoked. Kubernetes has its own audit log of changes to a Secret.
    default void log(String event) {}
}
