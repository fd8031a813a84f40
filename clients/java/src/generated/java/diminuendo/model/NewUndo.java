// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Request body for undoing a discard.
 * @param overwrite If true, later edits of the file that are in the way are discarded first. That is a further discard, which can be undone. Default: {@code false}. Optional.
 */
public record NewUndo(
    Boolean overwrite) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Boolean overwrite;

    private Builder() {}

    /** If true, later edits of the file that are in the way are discarded first. That is a further discard, which can be undone. Default: {@code false}. Optional. */
    public Builder overwrite(boolean value) { this.overwrite = value; return this; }

    public NewUndo build() { return new NewUndo(overwrite); }
  }
}
