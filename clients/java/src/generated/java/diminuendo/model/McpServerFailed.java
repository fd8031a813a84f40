// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An MCP server did not start or connect, so the agent runs without its tools. Sent in the agent's first turn, before its output. Also sent
 * later if the gateway cannot reconnect a server or renew its token. A model agent tries the server again in each turn, an agent program
 * at its next start.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param name Name of the server.
 * @param reason Cause of the failure.
 * @param needsConnection True if the session's creator has to connect the server by OAuth. Absent otherwise. Optional.
 */
public record McpServerFailed(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String name,
    String reason,
    Boolean needsConnection) implements DurableEvent, SessionStreamEvent {
  /** Always {@code mcp_server.failed}. */
  @JsonProperty("type") public String type() { return "mcp_server.failed"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String name;
    private String reason;
    private Boolean needsConnection;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Turn ID, assigned by the gateway. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** Name of the server. */
    public Builder name(String value) { this.name = value; return this; }
    /** Cause of the failure. */
    public Builder reason(String value) { this.reason = value; return this; }
    /** True if the session's creator has to connect the server by OAuth. Absent otherwise. Optional. */
    public Builder needsConnection(boolean value) { this.needsConnection = value; return this; }

    public McpServerFailed build() { return new McpServerFailed(sessionId, seq, ts, turnId, name, reason, needsConnection); }
  }
}
