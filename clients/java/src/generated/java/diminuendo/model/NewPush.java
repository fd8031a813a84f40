// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for pushing a commit.
 * @param commit A commit of the session.
 * @param replaces The commit of the branch at the server that may be replaced although {@code commit} does not contain it. Optional.
 * @param skipHooks If true, no hook runs. Optional.
 * @param skipSigning If true, the gateway creates no signature and accepts unsigned commits, although the user's git has {@code commit.gpgSign}. Optional.
 * @param pushBack If true, pushes to {@code source.head} instead of the session's own branch. Fails with {@code INVALID_MESSAGE} if the session has none. Default: {@code false}. Optional.
 */
public record NewPush(
    String commit,
    String replaces,
    Boolean skipHooks,
    Boolean skipSigning,
    Boolean pushBack) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String commit;
    private String replaces;
    private Boolean skipHooks;
    private Boolean skipSigning;
    private Boolean pushBack;

    private Builder() {}

    /** A commit of the session. */
    public Builder commit(String value) { this.commit = value; return this; }
    /** The commit of the branch at the server that may be replaced although {@code commit} does not contain it. Optional. */
    public Builder replaces(String value) { this.replaces = value; return this; }
    /** If true, no hook runs. Optional. */
    public Builder skipHooks(boolean value) { this.skipHooks = value; return this; }
    /** If true, the gateway creates no signature and accepts unsigned commits, although the user's git has {@code commit.gpgSign}. Optional. */
    public Builder skipSigning(boolean value) { this.skipSigning = value; return this; }
    /** If true, pushes to {@code source.head} instead of the session's own branch. Fails with {@code INVALID_MESSAGE} if the session has none. Default: {@code false}. Optional. */
    public Builder pushBack(boolean value) { this.pushBack = value; return this; }

    public NewPush build() { return new NewPush(Objects.requireNonNull(commit, "commit is required"), replaces, skipHooks, skipSigning, pushBack); }
  }
}
