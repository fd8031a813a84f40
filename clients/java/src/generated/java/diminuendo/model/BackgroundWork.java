// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A command or sub-agent that an agent has started in the background, and after which it may continue by itself.
 * <p>Another turn always follows pending work. It completes when the agent has finished, or with a notice after {@code backgroundWait}, in which
 * case the work keeps running. {@code stop_turn} stops that turn, and the agent exits with all its commands. The turn fails if the agent exits or
 * the gateway shuts down. A prompt that is sent during this turn runs after it.
 * <p>If another prompt is stopped while work is pending, the earlier work counts as stopped. If that prompt fails and nothing is pending any
 * more, the earlier work counts as failed.
 * <p>Output that a command of Codex writes between turns appears in the next turn. Gemini CLI and OpenCode do not report their background
 * commands, so nothing waits for these.
 * @param kind Whether the work is a shell command, or another agent. Values: {@code command}, {@code subagent}.
 * @param title The command line or the agent's description of it, or the task of the sub-agent.
 * @param startedAt Start of the work, in Unix milliseconds.
 */
public record BackgroundWork(
    String kind,
    String title,
    long startedAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String kind;
    private String title;
    private long startedAt;

    private Builder() {}

    /** Whether the work is a shell command, or another agent. Values: {@code command}, {@code subagent}. */
    public Builder kind(String value) { this.kind = value; return this; }
    /** The command line or the agent's description of it, or the task of the sub-agent. */
    public Builder title(String value) { this.title = value; return this; }
    /** Start of the work, in Unix milliseconds. */
    public Builder startedAt(long value) { this.startedAt = value; return this; }

    public BackgroundWork build() { return new BackgroundWork(kind, title, startedAt); }
  }
}
