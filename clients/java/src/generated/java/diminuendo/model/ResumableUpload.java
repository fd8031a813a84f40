// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * A resumable upload.
 * @param id ID of the upload, and of the file that it becomes.
 * @param name Name of the file.
 * @param size Size of the file in bytes.
 * @param offset Number of bytes that the gateway has. Equals {@code size} only when the file exists.
 * @param fingerprint The {@code fingerprint} of {@code Upload-Metadata}, by which a client recognizes its upload after a restart. Optional.
 * @param createdBy User who began the upload.
 * @param createdAt Time at which the upload began.
 * @param expiresAt Time at which the upload is discarded unless more data arrives. A finished file stays.
 */
public record ResumableUpload(
    String id,
    String name,
    long size,
    long offset,
    String fingerprint,
    String createdBy,
    Instant createdAt,
    Instant expiresAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String name;
    private long size;
    private long offset;
    private String fingerprint;
    private String createdBy;
    private Instant createdAt;
    private Instant expiresAt;

    private Builder() {}

    /** ID of the upload, and of the file that it becomes. */
    public Builder id(String value) { this.id = value; return this; }
    /** Name of the file. */
    public Builder name(String value) { this.name = value; return this; }
    /** Size of the file in bytes. */
    public Builder size(long value) { this.size = value; return this; }
    /** Number of bytes that the gateway has. Equals {@code size} only when the file exists. */
    public Builder offset(long value) { this.offset = value; return this; }
    /** The {@code fingerprint} of {@code Upload-Metadata}, by which a client recognizes its upload after a restart. Optional. */
    public Builder fingerprint(String value) { this.fingerprint = value; return this; }
    /** User who began the upload. */
    public Builder createdBy(String value) { this.createdBy = value; return this; }
    /** Time at which the upload began. */
    public Builder createdAt(Instant value) { this.createdAt = value; return this; }
    /** Time at which the upload is discarded unless more data arrives. A finished file stays. */
    public Builder expiresAt(Instant value) { this.expiresAt = value; return this; }

    public ResumableUpload build() { return new ResumableUpload(id, name, size, offset, fingerprint, createdBy, createdAt, expiresAt); }
  }
}
