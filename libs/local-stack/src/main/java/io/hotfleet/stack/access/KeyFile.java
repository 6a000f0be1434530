package io.hotfleet.stack.access;

/// What belongs to a key. Of several that change, the later ones follow from the earlier ones.
public enum KeyFile {
    /// Signs tokens; who has it may do everything.
    SIGNING("signing-key.json"),
    /// The tokens that were made for others.
    TOKENS("tokens.json"),
    /// What services go by: keys to check tokens with, and the ids of those that were taken back.
    PUBLIC("public-keys.json");

    private final String file;

    KeyFile(String file) {
        this.file = file;
    }

    public String file() {
        return file;
    }
}
