// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Version of a file: the one to restore or, in the response, the new one with the same content.
 * @param path Path of the file, relative to the workspace.
 * @param iteration Number of the version, as listed by <code>GET /api/v1/sessions/{sessionId}/files/history</code>.
 */
public record FileVersion(
    String path,
    long iteration) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String path;
    private Long iteration;

    private Builder() {}

    /** Path of the file, relative to the workspace. */
    public Builder path(String value) { this.path = value; return this; }
    /** Number of the version, as listed by <code>GET /api/v1/sessions/{sessionId}/files/history</code>. */
    public Builder iteration(long value) { this.iteration = value; return this; }

    public FileVersion build() { return new FileVersion(Objects.requireNonNull(path, "path is required"), Objects.requireNonNull(iteration, "iteration is required")); }
  }
}
