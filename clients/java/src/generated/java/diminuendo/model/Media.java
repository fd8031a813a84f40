// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * An image, a sound or another file that an agent shows or a user sends. The content is in {@code data} or, if it is too
 * large for an event, can be downloaded from {@code url}. Without content it is a link to a file of the workspace ({@code path}) or
 * to an external resource ({@code url}).
 * @param mimeType Media type, for example {@code image/png}.
 * @param data Content of the file, in base64. Optional.
 * @param url Address of the file. A value that begins with {@code /} is a path of the gateway's REST API: append it to the gateway's
 * address. If {@code data} is present, the address that the content comes from. Optional.
 * @param path Path of the file, relative to the workspace. Optional.
 * @param name Display name. Optional.
 * @param size Size in bytes. Optional.
 * @param fileId The uploaded file that a user sent. It may have been deleted since; the content above remains. Optional.
 */
public record Media(
    String mimeType,
    String data,
    String url,
    String path,
    String name,
    Long size,
    String fileId) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String mimeType;
    private String data;
    private String url;
    private String path;
    private String name;
    private Long size;
    private String fileId;

    private Builder() {}

    /** Media type, for example {@code image/png}. */
    public Builder mimeType(String value) { this.mimeType = value; return this; }
    /** Content of the file, in base64. Optional. */
    public Builder data(String value) { this.data = value; return this; }
    /**
     * Address of the file. A value that begins with {@code /} is a path of the gateway's REST API: append it to the gateway's
     * address. If {@code data} is present, the address that the content comes from. Optional.
     */
    public Builder url(String value) { this.url = value; return this; }
    /** Path of the file, relative to the workspace. Optional. */
    public Builder path(String value) { this.path = value; return this; }
    /** Display name. Optional. */
    public Builder name(String value) { this.name = value; return this; }
    /** Size in bytes. Optional. */
    public Builder size(long value) { this.size = value; return this; }
    /** The uploaded file that a user sent. It may have been deleted since; the content above remains. Optional. */
    public Builder fileId(String value) { this.fileId = value; return this; }

    public Media build() { return new Media(mimeType, data, url, path, name, size, fileId); }
  }
}
