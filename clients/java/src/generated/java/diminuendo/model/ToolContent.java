// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.Variant;

/** Output of a tool for display. */
@Variant(type = TextBlock.class, field = "type", value = "text")
@Variant(type = DiffBlock.class, field = "type", value = "diff")
@Variant(type = TerminalBlock.class, field = "type", value = "terminal")
public sealed interface ToolContent permits TextBlock, DiffBlock, TerminalBlock, Unknown {
  /** Name of the variant in JSON. */
  String type();
}
