// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A change to a file.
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
}
