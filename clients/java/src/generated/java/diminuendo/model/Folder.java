// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A folder on the gateway's machine.
 * @param path Absolute path of the folder.
 * @param isRepository Whether it is the top folder of a git repository.
 */
public record Folder(
    String path,
    boolean isRepository) {}
