// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Request body for opening a preview. It has either {@code port} or {@code path}.
 * @param port Port of an HTTP server of the session. It does not have to listen yet. Optional.
 * @param page With {@code port}: the path to which the link leads, with its query and fragment. By default {@code /}. Optional.
 * @param path File to show, relative to the workspace. Its page can load the other files of the workspace, except for hidden ones.
 * <p>An address that ends with {@code /} leads to {@code index.html}. Symlinks that leave the workspace are not served. Optional.
 */
public record NewSessionPreview(
    Long port,
    String page,
    String path) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long port;
    private String page;
    private String path;

    private Builder() {}

    /** Port of an HTTP server of the session. It does not have to listen yet. Optional. */
    public Builder port(long value) { this.port = value; return this; }
    /** With {@code port}: the path to which the link leads, with its query and fragment. By default {@code /}. Optional. */
    public Builder page(String value) { this.page = value; return this; }
    /**
     * File to show, relative to the workspace. Its page can load the other files of the workspace, except for hidden ones.
     * <p>An address that ends with {@code /} leads to {@code index.html}. Symlinks that leave the workspace are not served. Optional.
     */
    public Builder path(String value) { this.path = value; return this; }

    public NewSessionPreview build() { return new NewSessionPreview(port, page, path); }
  }
}
