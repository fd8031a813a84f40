// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Request body for starting a process.
 * @param command Command for the shell, on one line. By default the shell is interactive. Optional.
 * @param isAgent Opens the terminal interface of the session's agent with its conversation, in place of {@code command}, or returns the one that is running.
 * Until it ends, turns fail with {@code INVALID_STATE}, and changes such as a rewind with {@code TURN_IN_PROGRESS}. The session then gets its turns.
 * Fails with {@code FORBIDDEN} unless the session's creator calls a single gateway in development mode from its machine, and with
 * {@code TURN_IN_PROGRESS} if a turn is running or queued. Fails with {@code INVALID_STATE} during a landing, with prices or restrictions, and for
 * agents other than Claude Code and Codex.
 * <p>After a rewind, a fork or an import, the agent receives the end of the conversation as text, and does not show it. Trusting the
 * folder in the agent does not bring back files that lack consent. The session gets only the names of pasted images. In an editor's
 * folder, it does not get a conversation that was started with {@code /clear} or {@code /new}. If the gateway is stopped or killed, the session gets
 * the turns after the next start. A paired device can neither open nor use this process.
 * <p>If a log of the agent cannot be read, the session also gets a failed turn, whose {@code turnId} is the ID of the process. Optional.
 * @param columns Width of a terminal, in characters. Default: {@code 80}. Optional.
 * @param rows Height of a terminal, in lines. Default: {@code 24}. Optional.
 */
public record NewSessionProcess(
    String command,
    Boolean isAgent,
    Long columns,
    Long rows) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String command;
    private Boolean isAgent;
    private Long columns;
    private Long rows;

    private Builder() {}

    /** Command for the shell, on one line. By default the shell is interactive. Optional. */
    public Builder command(String value) { this.command = value; return this; }
    /**
     * Opens the terminal interface of the session's agent with its conversation, in place of {@code command}, or returns the one that is running.
     * Until it ends, turns fail with {@code INVALID_STATE}, and changes such as a rewind with {@code TURN_IN_PROGRESS}. The session then gets its turns.
     * Fails with {@code FORBIDDEN} unless the session's creator calls a single gateway in development mode from its machine, and with
     * {@code TURN_IN_PROGRESS} if a turn is running or queued. Fails with {@code INVALID_STATE} during a landing, with prices or restrictions, and for
     * agents other than Claude Code and Codex.
     * <p>After a rewind, a fork or an import, the agent receives the end of the conversation as text, and does not show it. Trusting the
     * folder in the agent does not bring back files that lack consent. The session gets only the names of pasted images. In an editor's
     * folder, it does not get a conversation that was started with {@code /clear} or {@code /new}. If the gateway is stopped or killed, the session gets
     * the turns after the next start. A paired device can neither open nor use this process.
     * <p>If a log of the agent cannot be read, the session also gets a failed turn, whose {@code turnId} is the ID of the process. Optional.
     */
    public Builder isAgent(boolean value) { this.isAgent = value; return this; }
    /** Width of a terminal, in characters. Default: {@code 80}. Optional. */
    public Builder columns(long value) { this.columns = value; return this; }
    /** Height of a terminal, in lines. Default: {@code 24}. Optional. */
    public Builder rows(long value) { this.rows = value; return this; }

    public NewSessionProcess build() { return new NewSessionProcess(command, isAgent, columns, rows); }
  }
}
