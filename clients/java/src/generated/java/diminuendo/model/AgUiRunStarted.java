// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Map;

/**
 * First event of a run.
 * @param threadId Name that the client gives to the conversation. It selects the session, unless the path has one.
 * @param runId Name that the client gives to the run.
 * @param protocolVersion Version of AG-UI.
 * @param metadata Has the {@code sessionId}. Absent if the thread has no session yet. Optional.
 */
public record AgUiRunStarted(
    String threadId,
    String runId,
    String protocolVersion,
    Map<String, String> metadata) implements AgUiEvent {
  /** Always {@code RUN_STARTED}. */
  @JsonProperty("type") public String type() { return "RUN_STARTED"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String threadId;
    private String runId;
    private String protocolVersion;
    private Map<String, String> metadata;

    private Builder() {}

    /** Name that the client gives to the conversation. It selects the session, unless the path has one. */
    public Builder threadId(String value) { this.threadId = value; return this; }
    /** Name that the client gives to the run. */
    public Builder runId(String value) { this.runId = value; return this; }
    /** Version of AG-UI. */
    public Builder protocolVersion(String value) { this.protocolVersion = value; return this; }
    /** Has the {@code sessionId}. Absent if the thread has no session yet. Optional. */
    public Builder metadata(Map<String, String> value) { this.metadata = value; return this; }

    public AgUiRunStarted build() { return new AgUiRunStarted(threadId, runId, protocolVersion, metadata); }
  }
}
