// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Result of a rotation of the encryption key.
 * <p>A gateway also does not join its cluster if it has a needed key with another value. That check does not cover credentials in the store of
 * {@code CONCORDANCE_URL}, or a key that has encrypted nothing yet. {@code LOST_ENCRYPTION_KEYS} exempts keys from it.
 * @param keyId ID of the current key.
 * @param reencrypted Number of secrets that were encrypted with the current key, instead of an earlier one.
 * @param unreadable Number of secrets that keep an earlier key, because it is missing.
 * @param examples Up to 100 of the unreadable secrets.
 */
public record KeyRotation(
    String keyId,
    long reencrypted,
    long unreadable,
    List<UnreadableSecret> examples) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String keyId;
    private long reencrypted;
    private long unreadable;
    private List<UnreadableSecret> examples;

    private Builder() {}

    /** ID of the current key. */
    public Builder keyId(String value) { this.keyId = value; return this; }
    /** Number of secrets that were encrypted with the current key, instead of an earlier one. */
    public Builder reencrypted(long value) { this.reencrypted = value; return this; }
    /** Number of secrets that keep an earlier key, because it is missing. */
    public Builder unreadable(long value) { this.unreadable = value; return this; }
    /** Up to 100 of the unreadable secrets. */
    public Builder examples(List<UnreadableSecret> value) { this.examples = value; return this; }

    public KeyRotation build() { return new KeyRotation(keyId, reencrypted, unreadable, examples); }
  }
}
