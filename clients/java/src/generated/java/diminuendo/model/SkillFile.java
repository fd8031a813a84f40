// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A file of a skill.
 * @param path Path within the folder of the skill.
 * @param size Size in bytes.
 */
public record SkillFile(
    String path,
    long size) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String path;
    private long size;

    private Builder() {}

    /** Path within the folder of the skill. */
    public Builder path(String value) { this.path = value; return this; }
    /** Size in bytes. */
    public Builder size(long value) { this.size = value; return this; }

    public SkillFile build() { return new SkillFile(path, size); }
  }
}
