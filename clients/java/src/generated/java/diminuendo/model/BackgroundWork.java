// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A command or sub-agent that an agent has started in the background, and after which it may continue by itself.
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
