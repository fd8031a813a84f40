// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;
import java.util.Objects;

/**
 * Request body for committing files of the workspace.
 * @param message Message of the commit.
 * @param tree Tree of the working files that was reviewed: {@code to} of the changes.
 * @param paths Files with uncommitted changes to commit. By default all but the {@code personal} ones. A renamed file needs both of its paths. Optional.
 * @param omitPersonal Whether a commit without {@code paths} leaves all {@code personal} files uncommitted, as it does by default. If false, it leaves out only an agent's
 * local settings. True fails with {@code INVALID_MESSAGE} together with {@code paths}. Optional.
 * @param skipHooks If true, no hook runs. Optional.
 * @param skipSigning If true, the gateway creates no signature and accepts unsigned commits, although the user's git has {@code commit.gpgSign}. Optional.
 */
public record NewCommit(
    String message,
    String tree,
    List<String> paths,
    Boolean omitPersonal,
    Boolean skipHooks,
    Boolean skipSigning) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String message;
    private String tree;
    private List<String> paths;
    private Boolean omitPersonal;
    private Boolean skipHooks;
    private Boolean skipSigning;

    private Builder() {}

    /** Message of the commit. */
    public Builder message(String value) { this.message = value; return this; }
    /** Tree of the working files that was reviewed: {@code to} of the changes. */
    public Builder tree(String value) { this.tree = value; return this; }
    /** Files with uncommitted changes to commit. By default all but the {@code personal} ones. A renamed file needs both of its paths. Optional. */
    public Builder paths(List<String> value) { this.paths = value; return this; }
    /**
     * Whether a commit without {@code paths} leaves all {@code personal} files uncommitted, as it does by default. If false, it leaves out only an agent's
     * local settings. True fails with {@code INVALID_MESSAGE} together with {@code paths}. Optional.
     */
    public Builder omitPersonal(boolean value) { this.omitPersonal = value; return this; }
    /** If true, no hook runs. Optional. */
    public Builder skipHooks(boolean value) { this.skipHooks = value; return this; }
    /** If true, the gateway creates no signature and accepts unsigned commits, although the user's git has {@code commit.gpgSign}. Optional. */
    public Builder skipSigning(boolean value) { this.skipSigning = value; return this; }

    public NewCommit build() { return new NewCommit(Objects.requireNonNull(message, "message is required"), Objects.requireNonNull(tree, "tree is required"), paths, omitPersonal, skipHooks, skipSigning); }
  }
}
