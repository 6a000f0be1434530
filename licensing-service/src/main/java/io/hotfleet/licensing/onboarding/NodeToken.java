package io.hotfleet.licensing.onboarding;

/// What a machine shows to patch-service, together with a proof of its key.
record NodeToken(String accessToken, String tokenType, long expiresInSeconds) {
    /// Not even by accident in a log.
    @Override
    public String toString() {
        return "NodeToken[…]";
    }
}
