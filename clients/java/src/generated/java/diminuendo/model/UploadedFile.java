// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * An uploaded file. It belongs to the tenant, and its content never changes.
 * @param id ID of an uploaded file, assigned by the gateway.
 * @param name File name, without folders and control characters.
 * @param mimeType Media type, for example {@code image/png}. Determined from the content, otherwise as declared by the client.
 * @param size Size in bytes.
 * @param hash SHA-256 hash of a file's bytes, as 64 lower-case hexadecimal digits.
 * @param createdBy User who uploaded the file.
 * @param createdAt Time of the upload.
 * @param expiresAt Time at which the file is deleted or, if it is deleted already, removed permanently. Absent if it stays until somebody deletes it. Optional.
 * @param deletedAt Time at which the file was deleted. Present only in the list of deleted files. Optional.
 */
public record UploadedFile(
    String id,
    String name,
    String mimeType,
    long size,
    String hash,
    String createdBy,
    Instant createdAt,
    Instant expiresAt,
    Instant deletedAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String name;
    private String mimeType;
    private long size;
    private String hash;
    private String createdBy;
    private Instant createdAt;
    private Instant expiresAt;
    private Instant deletedAt;

    private Builder() {}

    /** ID of an uploaded file, assigned by the gateway. */
    public Builder id(String value) { this.id = value; return this; }
    /** File name, without folders and control characters. */
    public Builder name(String value) { this.name = value; return this; }
    /** Media type, for example {@code image/png}. Determined from the content, otherwise as declared by the client. */
    public Builder mimeType(String value) { this.mimeType = value; return this; }
    /** Size in bytes. */
    public Builder size(long value) { this.size = value; return this; }
    /** SHA-256 hash of a file's bytes, as 64 lower-case hexadecimal digits. */
    public Builder hash(String value) { this.hash = value; return this; }
    /** User who uploaded the file. */
    public Builder createdBy(String value) { this.createdBy = value; return this; }
    /** Time of the upload. */
    public Builder createdAt(Instant value) { this.createdAt = value; return this; }
    /** Time at which the file is deleted or, if it is deleted already, removed permanently. Absent if it stays until somebody deletes it. Optional. */
    public Builder expiresAt(Instant value) { this.expiresAt = value; return this; }
    /** Time at which the file was deleted. Present only in the list of deleted files. Optional. */
    public Builder deletedAt(Instant value) { this.deletedAt = value; return this; }

    public UploadedFile build() { return new UploadedFile(id, name, mimeType, size, hash, createdBy, createdAt, expiresAt, deletedAt); }
  }
}
