// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * A previously uploaded file sent with a prompt. The turn fails with {@code FILE_NOT_FOUND} if the file does not exist. The session keeps its
 * own copy, so the uploaded file can be deleted afterwards.
 * @param name File name. By default that of the uploaded file. Optional.
 * @param mimeType Media type, for example {@code image/png}. By default that of the uploaded file. Optional.
 * @param fileId ID of the uploaded file.
 */
public record FileAttachment(
    String name,
    String mimeType,
    String fileId) implements Attachment {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private String mimeType;
    private String fileId;

    private Builder() {}

    /** File name. By default that of the uploaded file. Optional. */
    public Builder name(String value) { this.name = value; return this; }
    /** Media type, for example {@code image/png}. By default that of the uploaded file. Optional. */
    public Builder mimeType(String value) { this.mimeType = value; return this; }
    /** ID of the uploaded file. */
    public Builder fileId(String value) { this.fileId = value; return this; }

    public FileAttachment build() { return new FileAttachment(name, mimeType, Objects.requireNonNull(fileId, "fileId is required")); }
  }
}
