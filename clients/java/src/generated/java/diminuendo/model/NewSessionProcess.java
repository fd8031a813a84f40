// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Request body for starting a process.
 * @param command Command for the shell, on one line. By default the shell is interactive. Optional.
 * @param columns Width of a terminal, in characters. Default: {@code 80}. Optional.
 * @param rows Height of a terminal, in lines. Default: {@code 24}. Optional.
 */
public record NewSessionProcess(
    String command,
    Long columns,
    Long rows) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String command;
    private Long columns;
    private Long rows;

    private Builder() {}

    /** Command for the shell, on one line. By default the shell is interactive. Optional. */
    public Builder command(String value) { this.command = value; return this; }
    /** Width of a terminal, in characters. Default: {@code 80}. Optional. */
    public Builder columns(long value) { this.columns = value; return this; }
    /** Height of a terminal, in lines. Default: {@code 24}. Optional. */
    public Builder rows(long value) { this.rows = value; return this; }

    public NewSessionProcess build() { return new NewSessionProcess(command, columns, rows); }
  }
}
