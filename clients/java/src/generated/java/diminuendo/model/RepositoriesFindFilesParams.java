// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of <code>GET /api/v1/repositories/{repositoryId}/files/matches</code>.
 * @param query Text to search for. If it is empty, the top entries come first. Default: {@code ""}. Optional.
 * @param ref Branch or tag to search. By default the default branch. Optional.
 * @param includeUncommitted Whether to search the working files of a folder, with its untracked files. Fails with {@code INVALID_MESSAGE} for a URL, or with {@code ref}. Default: {@code false}. Optional.
 */
public record RepositoriesFindFilesParams(
    String query,
    String ref,
    Boolean includeUncommitted) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String query;
    private String ref;
    private Boolean includeUncommitted;

    private Builder() {}

    /** Text to search for. If it is empty, the top entries come first. Default: {@code ""}. Optional. */
    public Builder query(String value) { this.query = value; return this; }
    /** Branch or tag to search. By default the default branch. Optional. */
    public Builder ref(String value) { this.ref = value; return this; }
    /** Whether to search the working files of a folder, with its untracked files. Fails with {@code INVALID_MESSAGE} for a URL, or with {@code ref}. Default: {@code false}. Optional. */
    public Builder includeUncommitted(boolean value) { this.includeUncommitted = value; return this; }

    public RepositoriesFindFilesParams build() { return new RepositoriesFindFilesParams(query, ref, includeUncommitted); }
  }
}
