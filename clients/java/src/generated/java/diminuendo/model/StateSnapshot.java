// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * State of a session as of {@code lastSeq}. Sent first when a client joins the session or opens its event stream.
 * @param ref The {@code ref} of the message that this event answers. Absent if that message had none, and in announcements. Optional.
 * @param session The session as of {@code lastSeq}.
 * @param epoch Identifies an incarnation of a session's log. Restoring a log from a backup or forking it creates a new epoch, and so does a crash of
 * the machine that may have lost events.
 * <p>By default, a power cut loses no event. With {@code DATA_SYNC=interval}, clients may have seen events whose numbers are then assigned again.
 * Every session and room that was opened since the gateway's last start then gets a new epoch. A mere {@code kill -9} does not cause that.
 * <ul>
 * <li>A client that resumes with the old epoch gets {@code resume: "reset"} and all events.
 * <li>A client that joins or streams with only {@code afterSeq} or {@code Last-Event-ID} gets the same whenever that number is beyond the last event that survived, also on later reconnects. So always send {@code epoch}.
 * <li>A request for a page of JSON gets the events after {@code afterSeq}. Compare the {@code epoch} of the page.
 * <li>A reader of the journal whose entry was lost gets {@code COMPACTED}.
 * </ul>
 * @param lastSeq {@code seq} of the newest event of the log; 0 if the log is empty.
 * @param resume Events that follow this snapshot.
 * <ul>
 * <li>{@code live}: only new events, because no {@code afterSeq} was given.
 * <li>{@code continued}: the events after {@code afterSeq}.
 * <li>{@code reset}: all events from 1, because the given cursor does not belong to this log. The client MUST discard the events that it has stored.
 * </ul>
 * @param replayFrom {@code seq} of the first event that follows.
 * @param activeTurn The running turn; null if no turn is running.
 * @param pendingRequests Questions and permission requests that wait for an answer.
 * @param queuedTurns Turns that wait for other turns to end, in the order in which they will run. {@code queue.updated} and {@code turn_queued} report changes.
 * @param settings Latest settings of the agent, also while it is not running. {@code settings.updated} and {@code commands.updated} report changes.
 * @param context Latest size of the agent's context, also while it is not running. {@code usage.updated} reports changes. Absent if the agent has reported
 * none, or turns were rewound since. Optional.
 * @param plan Latest plan of the agent. {@code plan.updated} reports changes. Absent if it has made none since the last rewind or new conversation. Optional.
 * @param participants Number of clients that have joined the session, including this one.
 */
public record StateSnapshot(
    String ref,
    Session session,
    String epoch,
    long lastSeq,
    String resume,
    long replayFrom,
    @JsonInclude ActiveTurn activeTurn,
    List<PendingRequest> pendingRequests,
    List<QueuedTurn> queuedTurns,
    AgentSettings settings,
    ContextSize context,
    PlanUpdated plan,
    long participants) implements SessionStreamEvent {
  /** Always {@code state_snapshot}. */
  @JsonProperty("type") public String type() { return "state_snapshot"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String ref;
    private Session session;
    private String epoch;
    private long lastSeq;
    private String resume;
    private long replayFrom;
    private ActiveTurn activeTurn;
    private List<PendingRequest> pendingRequests;
    private List<QueuedTurn> queuedTurns;
    private AgentSettings settings;
    private ContextSize context;
    private PlanUpdated plan;
    private long participants;

    private Builder() {}

    /** The {@code ref} of the message that this event answers. Absent if that message had none, and in announcements. Optional. */
    public Builder ref(String value) { this.ref = value; return this; }
    /** The session as of {@code lastSeq}. */
    public Builder session(Session value) { this.session = value; return this; }
    /**
     * Identifies an incarnation of a session's log. Restoring a log from a backup or forking it creates a new epoch, and so does a crash of
     * the machine that may have lost events.
     * <p>By default, a power cut loses no event. With {@code DATA_SYNC=interval}, clients may have seen events whose numbers are then assigned again.
     * Every session and room that was opened since the gateway's last start then gets a new epoch. A mere {@code kill -9} does not cause that.
     * <ul>
     * <li>A client that resumes with the old epoch gets {@code resume: "reset"} and all events.
     * <li>A client that joins or streams with only {@code afterSeq} or {@code Last-Event-ID} gets the same whenever that number is beyond the last event that survived, also on later reconnects. So always send {@code epoch}.
     * <li>A request for a page of JSON gets the events after {@code afterSeq}. Compare the {@code epoch} of the page.
     * <li>A reader of the journal whose entry was lost gets {@code COMPACTED}.
     * </ul>
     */
    public Builder epoch(String value) { this.epoch = value; return this; }
    /** {@code seq} of the newest event of the log; 0 if the log is empty. */
    public Builder lastSeq(long value) { this.lastSeq = value; return this; }
    /**
     * Events that follow this snapshot.
     * <ul>
     * <li>{@code live}: only new events, because no {@code afterSeq} was given.
     * <li>{@code continued}: the events after {@code afterSeq}.
     * <li>{@code reset}: all events from 1, because the given cursor does not belong to this log. The client MUST discard the events that it has stored.
     * </ul>
     */
    public Builder resume(String value) { this.resume = value; return this; }
    /** {@code seq} of the first event that follows. */
    public Builder replayFrom(long value) { this.replayFrom = value; return this; }
    /** The running turn; null if no turn is running. */
    public Builder activeTurn(ActiveTurn value) { this.activeTurn = value; return this; }
    /** Questions and permission requests that wait for an answer. */
    public Builder pendingRequests(List<PendingRequest> value) { this.pendingRequests = value; return this; }
    /** Turns that wait for other turns to end, in the order in which they will run. {@code queue.updated} and {@code turn_queued} report changes. */
    public Builder queuedTurns(List<QueuedTurn> value) { this.queuedTurns = value; return this; }
    /** Latest settings of the agent, also while it is not running. {@code settings.updated} and {@code commands.updated} report changes. */
    public Builder settings(AgentSettings value) { this.settings = value; return this; }
    /**
     * Latest size of the agent's context, also while it is not running. {@code usage.updated} reports changes. Absent if the agent has reported
     * none, or turns were rewound since. Optional.
     */
    public Builder context(ContextSize value) { this.context = value; return this; }
    /** Latest plan of the agent. {@code plan.updated} reports changes. Absent if it has made none since the last rewind or new conversation. Optional. */
    public Builder plan(PlanUpdated value) { this.plan = value; return this; }
    /** Number of clients that have joined the session, including this one. */
    public Builder participants(long value) { this.participants = value; return this; }

    public StateSnapshot build() { return new StateSnapshot(ref, session, epoch, lastSeq, resume, replayFrom, activeTurn, pendingRequests, queuedTurns, settings, context, plan, participants); }
  }
}
