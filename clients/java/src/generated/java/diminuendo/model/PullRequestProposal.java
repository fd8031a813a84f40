// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for creating or updating the pull request of a session.
 * @param commit A commit of the session.
 * @param replaces The commit of the branch at the server that may be replaced although {@code commit} does not contain it. Optional.
 * @param skipHooks If true, no hook runs. Optional.
 * @param skipSigning If true, the gateway creates no signature and accepts unsigned commits, although the user's git has {@code commit.gpgSign}. Optional.
 * @param title Title of an issue or pull request.
 * @param body Text in Markdown. Unchanged if it is omitted. Optional.
 * @param base Branch that the changes are for. By default the one that the session began from. Unchanged if it is omitted. Optional.
 * @param draft Whether it is not ready for review yet. Unchanged if it is omitted. Optional.
 */
public record PullRequestProposal(
    String commit,
    String replaces,
    Boolean skipHooks,
    Boolean skipSigning,
    String title,
    String body,
    String base,
    Boolean draft) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String commit;
    private String replaces;
    private Boolean skipHooks;
    private Boolean skipSigning;
    private String title;
    private String body;
    private String base;
    private Boolean draft;

    private Builder() {}

    /** A commit of the session. */
    public Builder commit(String value) { this.commit = value; return this; }
    /** The commit of the branch at the server that may be replaced although {@code commit} does not contain it. Optional. */
    public Builder replaces(String value) { this.replaces = value; return this; }
    /** If true, no hook runs. Optional. */
    public Builder skipHooks(boolean value) { this.skipHooks = value; return this; }
    /** If true, the gateway creates no signature and accepts unsigned commits, although the user's git has {@code commit.gpgSign}. Optional. */
    public Builder skipSigning(boolean value) { this.skipSigning = value; return this; }
    /** Title of an issue or pull request. */
    public Builder title(String value) { this.title = value; return this; }
    /** Text in Markdown. Unchanged if it is omitted. Optional. */
    public Builder body(String value) { this.body = value; return this; }
    /** Branch that the changes are for. By default the one that the session began from. Unchanged if it is omitted. Optional. */
    public Builder base(String value) { this.base = value; return this; }
    /** Whether it is not ready for review yet. Unchanged if it is omitted. Optional. */
    public Builder draft(boolean value) { this.draft = value; return this; }

    public PullRequestProposal build() { return new PullRequestProposal(Objects.requireNonNull(commit, "commit is required"), replaces, skipHooks, skipSigning, Objects.requireNonNull(title, "title is required"), body, base, draft); }
  }
}
