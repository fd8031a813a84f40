// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Parameters of {@code POST /api/v1/uploads}.
 * @param tusResumable Version of the tus protocol. Fails with {@code PRECONDITION_FAILED} unless it is {@code 1.0.0}. Optional.
 * @param uploadLength Size of the file in bytes. Fails with {@code FILE_TOO_LARGE} above {@code uploadBytes}, or {@code importUploadBytes} for an import.
 * @param uploadMetadata Properties of the file, separated by commas. Each is a key, a space and a value in base64. The keys are {@code filename} (or {@code name}),
 * {@code filetype} (or {@code type}), {@code fingerprint}, {@code keep} and {@code purpose}; others are ignored. With {@code keep} set to {@code true}, a private session does
 * not hide the file. With {@code purpose} set to {@code import}, only the caller can read it, and it is removed after {@code unusedUploadTime}. With
 * {@code draft}, only the caller sees it until a prompt uses it; if none does, it is deleted after the same time. Optional.
 */
public record UploadsCreateParams(
    String tusResumable,
    long uploadLength,
    String uploadMetadata) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String tusResumable;
    private Long uploadLength;
    private String uploadMetadata;

    private Builder() {}

    /** Version of the tus protocol. Fails with {@code PRECONDITION_FAILED} unless it is {@code 1.0.0}. Optional. */
    public Builder tusResumable(String value) { this.tusResumable = value; return this; }
    /** Size of the file in bytes. Fails with {@code FILE_TOO_LARGE} above {@code uploadBytes}, or {@code importUploadBytes} for an import. */
    public Builder uploadLength(long value) { this.uploadLength = value; return this; }
    /**
     * Properties of the file, separated by commas. Each is a key, a space and a value in base64. The keys are {@code filename} (or {@code name}),
     * {@code filetype} (or {@code type}), {@code fingerprint}, {@code keep} and {@code purpose}; others are ignored. With {@code keep} set to {@code true}, a private session does
     * not hide the file. With {@code purpose} set to {@code import}, only the caller can read it, and it is removed after {@code unusedUploadTime}. With
     * {@code draft}, only the caller sees it until a prompt uses it; if none does, it is deleted after the same time. Optional.
     */
    public Builder uploadMetadata(String value) { this.uploadMetadata = value; return this; }

    public UploadsCreateParams build() { return new UploadsCreateParams(tusResumable, Objects.requireNonNull(uploadLength, "uploadLength is required"), uploadMetadata); }
  }
}
