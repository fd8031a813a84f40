// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A folder on the gateway's machine.
 * @param path Absolute path of the folder.
 * @param isRepository Whether it is the top folder of a git repository.
 */
public record Folder(
    String path,
    boolean isRepository) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String path;
    private boolean isRepository;

    private Builder() {}

    /** Absolute path of the folder. */
    public Builder path(String value) { this.path = value; return this; }
    /** Whether it is the top folder of a git repository. */
    public Builder isRepository(boolean value) { this.isRepository = value; return this; }

    public Folder build() { return new Folder(path, isRepository); }
  }
}
