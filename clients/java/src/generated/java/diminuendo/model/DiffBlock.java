// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A change to a file. The texts may be parts of the file.
 * <p>If the event would exceed {@code eventBytes}, they keep the changes with their context, and a line such as {@code [… 5000 unchanged characters …]}
 * replaces the rest. A change that is still too large loses its middle. Each text then has its own note, so the two always differ.
 * @param path Path of the file, relative to the workspace.
 * @param oldText Text before the change; null if the file is new.
 * @param newText Text after the change.
 */
public record DiffBlock(
    String path,
    @JsonInclude String oldText,
    String newText) implements ToolContent {
  /** Always {@code diff}. */
  @JsonProperty("type") public String type() { return "diff"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String path;
    private String oldText;
    private String newText;

    private Builder() {}

    /** Path of the file, relative to the workspace. */
    public Builder path(String value) { this.path = value; return this; }
    /** Text before the change; null if the file is new. */
    public Builder oldText(String value) { this.oldText = value; return this; }
    /** Text after the change. */
    public Builder newText(String value) { this.newText = value; return this; }

    public DiffBlock build() { return new DiffBlock(path, oldText, newText); }
  }
}
