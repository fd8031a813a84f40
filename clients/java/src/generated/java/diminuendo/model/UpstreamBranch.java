// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * The branch of the same name that a branch of a folder tracks at a remote.
 * @param remote Name of the folder's remote.
 * @param branch Name of both branches.
 * @param commit Newest known commit of the upstream.
 * @param ahead Number of commits that only the folder's branch has.
 * @param behind Number of commits that only the upstream has.
 * @param message Reason why the remote could not be fetched in time. The other fields are then those of the last fetch. Optional.
 */
public record UpstreamBranch(
    String remote,
    String branch,
    String commit,
    long ahead,
    long behind,
    String message) {}
