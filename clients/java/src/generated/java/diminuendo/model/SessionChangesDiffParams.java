// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Parameters of <code>GET /api/v1/sessions/{sessionId}/changes/diff</code>.
 * @param from Tree before the changes.
 * @param to Tree with the changes.
 * @param path Path of the file.
 * @param oldPath Earlier path of a renamed file. Optional.
 * @param ignoreWhitespace If true, lines that differ only in whitespace count as unchanged, and have their new text. Default: {@code false}. Optional.
 */
public record SessionChangesDiffParams(
    String from,
    String to,
    String path,
    String oldPath,
    Boolean ignoreWhitespace) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String from;
    private String to;
    private String path;
    private String oldPath;
    private Boolean ignoreWhitespace;

    private Builder() {}

    /** Tree before the changes. */
    public Builder from(String value) { this.from = value; return this; }
    /** Tree with the changes. */
    public Builder to(String value) { this.to = value; return this; }
    /** Path of the file. */
    public Builder path(String value) { this.path = value; return this; }
    /** Earlier path of a renamed file. Optional. */
    public Builder oldPath(String value) { this.oldPath = value; return this; }
    /** If true, lines that differ only in whitespace count as unchanged, and have their new text. Default: {@code false}. Optional. */
    public Builder ignoreWhitespace(boolean value) { this.ignoreWhitespace = value; return this; }

    public SessionChangesDiffParams build() { return new SessionChangesDiffParams(Objects.requireNonNull(from, "from is required"), Objects.requireNonNull(to, "to is required"), Objects.requireNonNull(path, "path is required"), oldPath, ignoreWhitespace); }
  }
}
