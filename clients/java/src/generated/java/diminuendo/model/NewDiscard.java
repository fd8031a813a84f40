// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for discarding the changes of a file.
 * @param from Tree before the changes: {@code from} of a review.
 * @param to Tree with the changes: {@code to} of that review.
 * @param path Path of the file.
 * @param oldPath Earlier path of a renamed file. Without {@code hunk}, the file returns there. Optional.
 * @param hunk The only hunk to discard, as the difference of the file has it. By default all of them, and a change of the file's mode. Optional.
 * @param ignoreWhitespace Whether {@code hunk} is from a difference that ignores whitespace. Changes that it has hidden then stay. Only allowed with {@code hunk}. Default: {@code false}. Optional.
 */
public record NewDiscard(
    String from,
    String to,
    String path,
    String oldPath,
    HunkRange hunk,
    Boolean ignoreWhitespace) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String from;
    private String to;
    private String path;
    private String oldPath;
    private HunkRange hunk;
    private Boolean ignoreWhitespace;

    private Builder() {}

    /** Tree before the changes: {@code from} of a review. */
    public Builder from(String value) { this.from = value; return this; }
    /** Tree with the changes: {@code to} of that review. */
    public Builder to(String value) { this.to = value; return this; }
    /** Path of the file. */
    public Builder path(String value) { this.path = value; return this; }
    /** Earlier path of a renamed file. Without {@code hunk}, the file returns there. Optional. */
    public Builder oldPath(String value) { this.oldPath = value; return this; }
    /** The only hunk to discard, as the difference of the file has it. By default all of them, and a change of the file's mode. Optional. */
    public Builder hunk(HunkRange value) { this.hunk = value; return this; }
    /** Whether {@code hunk} is from a difference that ignores whitespace. Changes that it has hidden then stay. Only allowed with {@code hunk}. Default: {@code false}. Optional. */
    public Builder ignoreWhitespace(boolean value) { this.ignoreWhitespace = value; return this; }

    public NewDiscard build() { return new NewDiscard(Objects.requireNonNull(from, "from is required"), Objects.requireNonNull(to, "to is required"), Objects.requireNonNull(path, "path is required"), oldPath, hunk, ignoreWhitespace); }
  }
}
