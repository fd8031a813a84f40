// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Result of fetching the upstream of a folder.
 * @param upstream Absent if the branch has none, outside of development mode, and for a repository that is not a folder. Optional.
 */
public record RepositoryUpstream(
    UpstreamBranch upstream) {}
