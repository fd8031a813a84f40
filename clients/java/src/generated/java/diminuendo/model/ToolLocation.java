// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A file, or a line of it, that a tool call works on. Editors use it to follow the agent.
 * @param path Path relative to the workspace, or absolute if the file is outside it.
 * @param line Line number, starting at 1. Optional.
 */
public record ToolLocation(
    String path,
    Long line) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String path;
    private Long line;

    private Builder() {}

    /** Path relative to the workspace, or absolute if the file is outside it. */
    public Builder path(String value) { this.path = value; return this; }
    /** Line number, starting at 1. Optional. */
    public Builder line(long value) { this.line = value; return this; }

    public ToolLocation build() { return new ToolLocation(path, line); }
  }
}
