// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Parameters of <code>GET /api/v1/sessions/{sessionId}/files/content</code>.
 * @param path Path of the file, relative to the workspace.
 */
public record SessionFilesContentParams(
    String path) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String path;

    private Builder() {}

    /** Path of the file, relative to the workspace. */
    public Builder path(String value) { this.path = value; return this; }

    public SessionFilesContentParams build() { return new SessionFilesContentParams(Objects.requireNonNull(path, "path is required")); }
  }
}
