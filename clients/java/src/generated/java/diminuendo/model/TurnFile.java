// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A file that a turn has changed.
 * @param path Path relative to the session's workspace, with {@code /} as separator. Requests fail with {@code PATH_OUTSIDE_WORKSPACE} if the
 * path is absolute, contains a {@code ..} segment or NUL, or leads out of the workspace through a symlink.
 * @param change Change over the turn and its corrections. Values: {@code created}, {@code modified}, {@code deleted}.
 * @param iteration Version of the file afterwards. For a deleted file, its last version.
 */
public record TurnFile(
    String path,
    String change,
    long iteration) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String path;
    private String change;
    private long iteration;

    private Builder() {}

    /**
     * Path relative to the session's workspace, with {@code /} as separator. Requests fail with {@code PATH_OUTSIDE_WORKSPACE} if the
     * path is absolute, contains a {@code ..} segment or NUL, or leads out of the workspace through a symlink.
     */
    public Builder path(String value) { this.path = value; return this; }
    /** Change over the turn and its corrections. Values: {@code created}, {@code modified}, {@code deleted}. */
    public Builder change(String value) { this.change = value; return this; }
    /** Version of the file afterwards. For a deleted file, its last version. */
    public Builder iteration(long value) { this.iteration = value; return this; }

    public TurnFile build() { return new TurnFile(path, change, iteration); }
  }
}
