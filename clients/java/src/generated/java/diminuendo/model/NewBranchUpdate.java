// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Request body for updating a session's branch.
 * @param action {@code continue} and {@code abort} end the unfinished operation. They fail with {@code INVALID_MESSAGE} together with {@code from} or {@code method}. Aborting an
 * update drops later edits only in the files that had conflicts, and fails if others are in the way.
 * <p>Values: {@code start}, {@code continue}, {@code abort}. Default: {@code "start"}. Optional.
 * @param from The comparison of the branch's state whose commits the session gets. By default {@code base}. Values: {@code base}, {@code folder}, {@code pushed}. Optional.
 * @param method By default that of the branch's state. For {@code pushed}, the gateway uses the other way if this one would duplicate commits. See {@link UpdateMethod}. Optional.
 * @param skipHooks If true, no hook runs. Optional.
 * @param skipSigning If true, the gateway creates no signature and accepts unsigned commits, although the user's git has {@code commit.gpgSign}. Optional.
 */
public record NewBranchUpdate(
    String action,
    String from,
    String method,
    Boolean skipHooks,
    Boolean skipSigning) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String action;
    private String from;
    private String method;
    private Boolean skipHooks;
    private Boolean skipSigning;

    private Builder() {}

    /**
     * {@code continue} and {@code abort} end the unfinished operation. They fail with {@code INVALID_MESSAGE} together with {@code from} or {@code method}. Aborting an
     * update drops later edits only in the files that had conflicts, and fails if others are in the way.
     * <p>Values: {@code start}, {@code continue}, {@code abort}. Default: {@code "start"}. Optional.
     */
    public Builder action(String value) { this.action = value; return this; }
    /** The comparison of the branch's state whose commits the session gets. By default {@code base}. Values: {@code base}, {@code folder}, {@code pushed}. Optional. */
    public Builder from(String value) { this.from = value; return this; }
    /** By default that of the branch's state. For {@code pushed}, the gateway uses the other way if this one would duplicate commits. See {@link UpdateMethod}. Optional. */
    public Builder method(String value) { this.method = value; return this; }
    /** If true, no hook runs. Optional. */
    public Builder skipHooks(boolean value) { this.skipHooks = value; return this; }
    /** If true, the gateway creates no signature and accepts unsigned commits, although the user's git has {@code commit.gpgSign}. Optional. */
    public Builder skipSigning(boolean value) { this.skipSigning = value; return this; }

    public NewBranchUpdate build() { return new NewBranchUpdate(action, from, method, skipHooks, skipSigning); }
  }
}
