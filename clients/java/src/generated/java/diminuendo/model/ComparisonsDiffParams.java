// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Parameters of <code>GET /api/v1/comparisons/{comparisonId}/changes/diff</code>.
 * @param from Side with the earlier files: {@code base}, or the session ID of an attempt.
 * @param to Side with the new files: {@code base}, or the session ID of an attempt.
 * @param path Path of the file.
 * @param oldPath Earlier path of a renamed file. Optional.
 */
public record ComparisonsDiffParams(
    String from,
    String to,
    String path,
    String oldPath) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String from;
    private String to;
    private String path;
    private String oldPath;

    private Builder() {}

    /** Side with the earlier files: {@code base}, or the session ID of an attempt. */
    public Builder from(String value) { this.from = value; return this; }
    /** Side with the new files: {@code base}, or the session ID of an attempt. */
    public Builder to(String value) { this.to = value; return this; }
    /** Path of the file. */
    public Builder path(String value) { this.path = value; return this; }
    /** Earlier path of a renamed file. Optional. */
    public Builder oldPath(String value) { this.oldPath = value; return this; }

    public ComparisonsDiffParams build() { return new ComparisonsDiffParams(Objects.requireNonNull(from, "from is required"), Objects.requireNonNull(to, "to is required"), Objects.requireNonNull(path, "path is required"), oldPath); }
  }
}
