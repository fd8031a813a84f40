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
    boolean isWritten) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String path;
    private String content;
    private boolean isWritten;

    private Builder() {}

    /** Path within the repository. */
    public Builder path(String value) { this.path = value; return this; }
    /** Text of the file, a {@code RepositoryFile}. */
    public Builder content(String value) { this.content = value; return this; }
    /** False if the repository has no working files, or if its present file has comments or unknown fields, which would be lost. */
    public Builder isWritten(boolean value) { this.isWritten = value; return this; }

    public SetupFile build() { return new SetupFile(path, content, isWritten); }
  }
}
