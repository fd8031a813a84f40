// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Result of a delivery.
 * @param how Way in which work gets into the folder of a repository.
 * <ul>
 * <li>{@code branch}: the folder gets the session's branch. Its files and its HEAD stay unchanged.
 * <li>{@code merge}: the commit is merged into the branch that is checked out.
 * <li>{@code apply}: the difference since the session began is applied to the working files, without a commit.
 * </ul> See {@link DeliveryKind}.
 * @param branch Branch of the folder that has the work now. Absent for {@code apply}. Optional.
 * @param commit Newest commit of that branch. Absent for {@code apply}. Optional.
 * @param unchanged True if the folder already had the work, so that nothing has changed. Absent otherwise. Optional.
 * @param warning Warning that the session's pull request stays open, or that the hook {@code post-merge} did not run or has failed. The merge is complete. Optional.
 */
public record DeliveryReceipt(
    String how,
    String branch,
    String commit,
    Boolean unchanged,
    String warning) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String how;
    private String branch;
    private String commit;
    private Boolean unchanged;
    private String warning;

    private Builder() {}

    /**
     * Way in which work gets into the folder of a repository.
     * <ul>
     * <li>{@code branch}: the folder gets the session's branch. Its files and its HEAD stay unchanged.
     * <li>{@code merge}: the commit is merged into the branch that is checked out.
     * <li>{@code apply}: the difference since the session began is applied to the working files, without a commit.
     * </ul> See {@link DeliveryKind}.
     */
    public Builder how(String value) { this.how = value; return this; }
    /** Branch of the folder that has the work now. Absent for {@code apply}. Optional. */
    public Builder branch(String value) { this.branch = value; return this; }
    /** Newest commit of that branch. Absent for {@code apply}. Optional. */
    public Builder commit(String value) { this.commit = value; return this; }
    /** True if the folder already had the work, so that nothing has changed. Absent otherwise. Optional. */
    public Builder unchanged(boolean value) { this.unchanged = value; return this; }
    /** Warning that the session's pull request stays open, or that the hook {@code post-merge} did not run or has failed. The merge is complete. Optional. */
    public Builder warning(String value) { this.warning = value; return this; }

    public DeliveryReceipt build() { return new DeliveryReceipt(how, branch, commit, unchanged, warning); }
  }
}
