// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.OrNull;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Request body for a run: the {@code RunAgentInput} of AG-UI.
 * @param threadId Name that the client gives to the conversation. It selects the session, unless the path has one.
 * @param runId Name that the client gives to the run.
 * @param messages Messages that the client has. The last one is the prompt, if it is a new or edited one of the user.
 * @param resume Answers to the interrupts of the previous run. Optional.
 * @param tools Tools of the front end, each with {@code name}, {@code description} and a JSON Schema as {@code parameters}. Only model agents can call them. Optional.
 * @param context Information about the page, as entries with {@code description} and {@code value}. The agent receives it after the prompt. Optional.
 * @param state State of the application, which the agent receives after the prompt. It cannot change it. Optional.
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

    /** Name that the client gives to the conversation. It selects the session, unless the path has one. */
    public Builder threadId(String value) { this.threadId = value; return this; }
    /** Name that the client gives to the run. */
    public Builder runId(String value) { this.runId = value; return this; }
    /** Messages that the client has. The last one is the prompt, if it is a new or edited one of the user. */
    public Builder messages(List<AgUiMessage> value) { this.messages = value; return this; }
    /** Answers to the interrupts of the previous run. Optional. */
    public Builder resume(List<AgUiAnswer> value) { this.resume = value; return this; }
    /** Tools of the front end, each with {@code name}, {@code description} and a JSON Schema as {@code parameters}. Only model agents can call them. Optional. */
    public Builder tools(List<Object> value) { this.tools = value; return this; }
    /** Information about the page, as entries with {@code description} and {@code value}. The agent receives it after the prompt. Optional. */
    public Builder context(List<Object> value) { this.context = value; return this; }
    /** State of the application, which the agent receives after the prompt. It cannot change it. Optional. */
    public Builder state(Map<String, Object> value) { this.state = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code state}. */
    public Builder stateAsNull() { this.state = new OrNull<>(null); return this; }
    /** Options of the run. Optional. */
    public Builder forwardedProps(AgUiOptions value) { this.forwardedProps = value; return this; }

    public AgUiRun build() { return new AgUiRun(Objects.requireNonNull(threadId, "threadId is required"), Objects.requireNonNull(runId, "runId is required"), Objects.requireNonNull(messages, "messages is required"), resume, tools, context, state, forwardedProps); }
  }
}
