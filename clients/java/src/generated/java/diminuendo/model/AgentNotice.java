// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The agent reports something that is not part of its answer, for example a usage limit, a retry or a problem with its configuration.
 * A notice from outside of a turn is sent in the next turn.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param severity Importance of the notice. An {@code error} does not end the turn. Values: {@code info}, {@code warning}, {@code error}.
 * @param title Summary in plain text.
 * @param description Details or advice in plain text. Optional.
 * @param code Kind of a notice that the gateway itself adds, for clients that act on it. {@code HOST_NOT_PERMITTED}: the session's sandbox has rejected a
 * connection, and {@code description} explains how it can be permitted. A turn has one such notice for each of at most five hosts, and one
 * without {@code host} for all further ones. {@code NOT_IN_SANDBOX}: a program may have failed because the sandbox lacks a variable or a service of
 * the gateway's machine. {@code LEFT_OUT}: the agent works without files or commands of its repository, for lack of consent. Optional.
 * @param host The destination of a rejected connection, as {@code host:port}. Optional.
 * @param isGrantable True if members could permit {@code host} when it was rejected. The host grants of the session say whether the caller can do so now. Optional.
 * @param consent With {@code LEFT_OUT}: the parts that somebody can accept. Absent if there are none. Optional.
 */
public record AgentNotice(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String severity,
    String title,
    String description,
    String code,
    String host,
    Boolean isGrantable,
    TrustRequest consent) implements DurableEvent, SessionStreamEvent {
  /** Always {@code agent.notice}. */
  @JsonProperty("type") public String type() { return "agent.notice"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String severity;
    private String title;
    private String description;
    private String code;
    private String host;
    private Boolean isGrantable;
    private TrustRequest consent;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Turn ID, assigned by the gateway. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** Importance of the notice. An {@code error} does not end the turn. Values: {@code info}, {@code warning}, {@code error}. */
    public Builder severity(String value) { this.severity = value; return this; }
    /** Summary in plain text. */
    public Builder title(String value) { this.title = value; return this; }
    /** Details or advice in plain text. Optional. */
    public Builder description(String value) { this.description = value; return this; }
    /**
     * Kind of a notice that the gateway itself adds, for clients that act on it. {@code HOST_NOT_PERMITTED}: the session's sandbox has rejected a
     * connection, and {@code description} explains how it can be permitted. A turn has one such notice for each of at most five hosts, and one
     * without {@code host} for all further ones. {@code NOT_IN_SANDBOX}: a program may have failed because the sandbox lacks a variable or a service of
     * the gateway's machine. {@code LEFT_OUT}: the agent works without files or commands of its repository, for lack of consent. Optional.
     */
    public Builder code(String value) { this.code = value; return this; }
    /** The destination of a rejected connection, as {@code host:port}. Optional. */
    public Builder host(String value) { this.host = value; return this; }
    /** True if members could permit {@code host} when it was rejected. The host grants of the session say whether the caller can do so now. Optional. */
    public Builder isGrantable(boolean value) { this.isGrantable = value; return this; }
    /** With {@code LEFT_OUT}: the parts that somebody can accept. Absent if there are none. Optional. */
    public Builder consent(TrustRequest value) { this.consent = value; return this; }

    public AgentNotice build() { return new AgentNotice(sessionId, seq, ts, turnId, severity, title, description, code, host, isGrantable, consent); }
  }
}
