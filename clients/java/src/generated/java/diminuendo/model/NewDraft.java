// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Request body for drafting the texts of a commit and of a pull request.
 * @param plain If true, no agent is asked, and the response comes at once: with an earlier draft of the same state, or else with plain texts. Default: {@code false}. Optional.
 * @param paths Files with uncommitted changes that the commit will have. By default all but the {@code personal} ones that the session has not edited. Optional.
 */
public record NewDraft(
    Boolean plain,
    List<String> paths) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Boolean plain;
    private List<String> paths;

    private Builder() {}

    /** If true, no agent is asked, and the response comes at once: with an earlier draft of the same state, or else with plain texts. Default: {@code false}. Optional. */
    public Builder plain(boolean value) { this.plain = value; return this; }
    /** Files with uncommitted changes that the commit will have. By default all but the {@code personal} ones that the session has not edited. Optional. */
    public Builder paths(List<String> value) { this.paths = value; return this; }

    public NewDraft build() { return new NewDraft(plain, paths); }
  }
}
