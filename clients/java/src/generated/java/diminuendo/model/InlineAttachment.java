// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * A file sent with a prompt, including its content.
 * @param name File name.
 * @param mimeType Media type, for example {@code image/png}.
 * @param data Content of the file, in base64.
 */
public record InlineAttachment(
    String name,
    String mimeType,
    String data) implements Attachment {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private String mimeType;
    private String data;

    private Builder() {}

    /** File name. */
    public Builder name(String value) { this.name = value; return this; }
    /** Media type, for example {@code image/png}. */
    public Builder mimeType(String value) { this.mimeType = value; return this; }
    /** Content of the file, in base64. */
    public Builder data(String value) { this.data = value; return this; }

    public InlineAttachment build() { return new InlineAttachment(Objects.requireNonNull(name, "name is required"), Objects.requireNonNull(mimeType, "mimeType is required"), Objects.requireNonNull(data, "data is required")); }
  }
}
