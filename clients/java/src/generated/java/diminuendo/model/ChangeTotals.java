// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Size of a difference between two trees.
 * @param files Number of changed files.
 * @param additions Number of added lines.
 * @param deletions Number of deleted lines.
 */
public record ChangeTotals(
    long files,
    long additions,
    long deletions) {}
