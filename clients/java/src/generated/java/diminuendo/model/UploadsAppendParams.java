// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Parameters of <code>PATCH /api/v1/uploads/{uploadId}</code>.
 * @param tusResumable Version of the tus protocol. Fails with {@code PRECONDITION_FAILED} unless it is {@code 1.0.0}. Optional.
 * @param uploadOffset Position of the first byte of the body. Fails with {@code CONFLICT} unless it is the offset of the upload.
 */
public record UploadsAppendParams(
    String tusResumable,
    long uploadOffset) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String tusResumable;
    private Long uploadOffset;

    private Builder() {}

    /** Version of the tus protocol. Fails with {@code PRECONDITION_FAILED} unless it is {@code 1.0.0}. Optional. */
    public Builder tusResumable(String value) { this.tusResumable = value; return this; }
    /** Position of the first byte of the body. Fails with {@code CONFLICT} unless it is the offset of the upload. */
    public Builder uploadOffset(long value) { this.uploadOffset = value; return this; }

    public UploadsAppendParams build() { return new UploadsAppendParams(tusResumable, Objects.requireNonNull(uploadOffset, "uploadOffset is required")); }
  }
}
