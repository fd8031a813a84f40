// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for bringing work into the folder of a repository.
 * @param commit A commit of the session. For {@code apply} it can also be a checkpoint.
 * @param how Way of the delivery. Default: {@code "branch"}. See {@link DeliveryKind}. Optional.
 * @param replaces For {@code branch}: the commit of the folder's branch that may be replaced although {@code commit} does not contain it. Optional.
 * @param expectedBase For {@code merge}: the commit at which the folder's branch must be, for example the tested one. Otherwise the delivery fails with {@code CONFLICT}. Optional.
 * @param skipHooks If true, no hook runs. Optional.
 * @param skipSigning If true, the gateway creates no signature and accepts unsigned commits, although the user's git has {@code commit.gpgSign}. Optional.
 */
public record NewDelivery(
    String commit,
    String how,
    String replaces,
    String expectedBase,
    Boolean skipHooks,
    Boolean skipSigning) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String commit;
    private String how;
    private String replaces;
    private String expectedBase;
    private Boolean skipHooks;
    private Boolean skipSigning;

    private Builder() {}

    /** A commit of the session. For {@code apply} it can also be a checkpoint. */
    public Builder commit(String value) { this.commit = value; return this; }
    /** Way of the delivery. Default: {@code "branch"}. See {@link DeliveryKind}. Optional. */
    public Builder how(String value) { this.how = value; return this; }
    /** For {@code branch}: the commit of the folder's branch that may be replaced although {@code commit} does not contain it. Optional. */
    public Builder replaces(String value) { this.replaces = value; return this; }
    /** For {@code merge}: the commit at which the folder's branch must be, for example the tested one. Otherwise the delivery fails with {@code CONFLICT}. Optional. */
    public Builder expectedBase(String value) { this.expectedBase = value; return this; }
    /** If true, no hook runs. Optional. */
    public Builder skipHooks(boolean value) { this.skipHooks = value; return this; }
    /** If true, the gateway creates no signature and accepts unsigned commits, although the user's git has {@code commit.gpgSign}. Optional. */
    public Builder skipSigning(boolean value) { this.skipSigning = value; return this; }

    public NewDelivery build() { return new NewDelivery(Objects.requireNonNull(commit, "commit is required"), how, replaces, expectedBase, skipHooks, skipSigning); }
  }
}
