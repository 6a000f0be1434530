package io.hotfleet.access;

/// Whether a token holds cannot be told now: its bearer is to come again, not to give up.
public final class TokenUndecided extends RuntimeException {
    private static final long serialVersionUID = 1L;

    TokenUndecided(String reason) {
        super(reason, null, false, false);
    }
}
