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
 * @param warning Reason why the hook {@code post-merge} of the folder did not run, or has failed. The merge is complete. Optional.
 */
public record DeliveryReceipt(
    String how,
    String branch,
    String commit,
    Boolean unchanged,
    String warning) {}
