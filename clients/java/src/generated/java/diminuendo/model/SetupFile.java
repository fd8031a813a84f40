// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * The saved settings of a repository as a file.
 * @param path Path within the repository.
 * @param content Text of the file, a {@code RepositoryFile}.
 * @param isWritten False if the repository has no working files, or if its present file has comments or unknown fields, which would be lost.
 */
public record SetupFile(
    String path,
    String content,
    boolean isWritten) {}
