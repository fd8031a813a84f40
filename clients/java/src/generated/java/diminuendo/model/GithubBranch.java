// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A branch of a repository.
 * @param name Name of a branch or tag.
 * @param commit Hash of its latest commit.
 */
public record GithubBranch(
    String name,
    String commit) {}
