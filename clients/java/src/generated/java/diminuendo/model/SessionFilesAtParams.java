// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Parameters of <code>GET /api/v1/sessions/{sessionId}/files/at/{iteration}</code>.
 * @param path Path of the file, relative to the workspace.
 */
public record SessionFilesAtParams(
    String path) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String path;

    private Builder() {}

    /** Path of the file, relative to the workspace. */
    public Builder path(String value) { this.path = value; return this; }

    public SessionFilesAtParams build() { return new SessionFilesAtParams(Objects.requireNonNull(path, "path is required")); }
  }
}
