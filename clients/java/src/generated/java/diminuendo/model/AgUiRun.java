// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.OrNull;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Request body for a run: the {@code RunAgentInput} of AG-UI.
 * @param threadId Name that the client gives to the conversation. The path selects the session.
 * @param runId Name that the client gives to the run.
 * @param messages Messages that the client has. The last one is the prompt, if it is a new one of the user. The session has the earlier ones.
 * @param resume Answers to the interrupts of the previous run. Optional.
 * @param tools Must be empty: agents cannot call tools of the front end. Optional.
 * @param context Must be empty: agents get only the prompt. Optional.
 * @param state Must be null or an empty object: agents share no state with the front end. Optional.
 * @param forwardedProps Options of the run. Optional.
 */
public record AgUiRun(
    String threadId,
    String runId,
    List<AgUiMessage> messages,
    List<AgUiAnswer> resume,
    List<Object> tools,
    List<Object> context,
    OrNull<Map<String, Object>> state,
    AgUiOptions forwardedProps) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String threadId;
    private String runId;
    private List<AgUiMessage> messages;
    private List<AgUiAnswer> resume;
    private List<Object> tools;
    private List<Object> context;
    private OrNull<Map<String, Object>> state;
    private AgUiOptions forwardedProps;

    private Builder() {}

    /** Name that the client gives to the conversation. The path selects the session. */
    public Builder threadId(String value) { this.threadId = value; return this; }
    /** Name that the client gives to the run. */
    public Builder runId(String value) { this.runId = value; return this; }
    /** Messages that the client has. The last one is the prompt, if it is a new one of the user. The session has the earlier ones. */
    public Builder messages(List<AgUiMessage> value) { this.messages = value; return this; }
    /** Answers to the interrupts of the previous run. Optional. */
    public Builder resume(List<AgUiAnswer> value) { this.resume = value; return this; }
    /** Must be empty: agents cannot call tools of the front end. Optional. */
    public Builder tools(List<Object> value) { this.tools = value; return this; }
    /** Must be empty: agents get only the prompt. Optional. */
    public Builder context(List<Object> value) { this.context = value; return this; }
    /** Must be null or an empty object: agents share no state with the front end. Optional. */
    public Builder state(Map<String, Object> value) { this.state = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code state}. */
    public Builder stateAsNull() { this.state = new OrNull<>(null); return this; }
    /** Options of the run. Optional. */
    public Builder forwardedProps(AgUiOptions value) { this.forwardedProps = value; return this; }

    public AgUiRun build() { return new AgUiRun(Objects.requireNonNull(threadId, "threadId is required"), Objects.requireNonNull(runId, "runId is required"), Objects.requireNonNull(messages, "messages is required"), resume, tools, context, state, forwardedProps); }
  }
}
