// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * A file of a repository by which an agent or git would start programs, skip questions or use another model.
 * @param path Path within the repository.
 * @param lines Its settings or its lines, as plain text. For a pull request, those that it adds begin with {@code +}, and those that it removes with {@code -}.
 * @param isShortened True if the file has more or longer lines than {@code lines} shows. Optional.
 */
public record ProgramFile(
    String path,
    List<String> lines,
    Boolean isShortened) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String path;
    private List<String> lines;
    private Boolean isShortened;

    private Builder() {}

    /** Path within the repository. */
    public Builder path(String value) { this.path = value; return this; }
    /** Its settings or its lines, as plain text. For a pull request, those that it adds begin with {@code +}, and those that it removes with {@code -}. */
    public Builder lines(List<String> value) { this.lines = value; return this; }
    /** True if the file has more or longer lines than {@code lines} shows. Optional. */
    public Builder isShortened(boolean value) { this.isShortened = value; return this; }

    public ProgramFile build() { return new ProgramFile(path, lines, isShortened); }
  }
}
