// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A branch of a repository.
 * @param name Name of the branch.
 * @param commit Full hash of a commit or tree.
 */
public record RepositoryBranch(
    String name,
    String commit) {}
