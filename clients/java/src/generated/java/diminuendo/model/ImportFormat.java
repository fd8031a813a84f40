// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Origin of an imported file. New versions of the gateway add formats. */
public final class ImportFormat {
  public static final String DIMINUENDO = "diminuendo";
  public static final String CHATGPT = "chatgpt";
  public static final String CLAUDE = "claude";
  public static final String CLAUDE_CODE = "claude-code";
  public static final String CODEX = "codex";

  private ImportFormat() {}
}
