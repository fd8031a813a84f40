// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;
import java.util.Objects;

/**
 * An agent that takes part in a room. Events become turns of its session, and its answers events from {@code agent:} and its type.
 * @param agentType Agent type, unique in the room. Fails with {@code AGENT_NOT_FOUND} if the catalogue does not contain it.
 * @param events Names of the events that start a turn; {@code *} for all. Droppable events and those of agents start none. With {@code visitors}, {@code *} stands only
 * for the events of visitors and those named {@code answerEvent}, so that an answer cannot reveal other events of members. Name those to add them.
 * @param answerEvent Name of the event that contains an answer. The room has to accept it, with data that has only a {@code text}.
 * @param instructions Text that the agent receives in each turn, before the events. Optional.
 * @param visitors Lets events of visitors start turns, within this budget. Without it, the agent does not receive their events. Optional.
 */
public record RoomAgent(
    String agentType,
    List<String> events,
    String answerEvent,
    String instructions,
    VisitorBudget visitors) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String agentType;
    private List<String> events;
    private String answerEvent;
    private String instructions;
    private VisitorBudget visitors;

    private Builder() {}

    /** Agent type, unique in the room. Fails with {@code AGENT_NOT_FOUND} if the catalogue does not contain it. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /**
     * Names of the events that start a turn; {@code *} for all. Droppable events and those of agents start none. With {@code visitors}, {@code *} stands only
     * for the events of visitors and those named {@code answerEvent}, so that an answer cannot reveal other events of members. Name those to add them.
     */
    public Builder events(List<String> value) { this.events = value; return this; }
    /** Name of the event that contains an answer. The room has to accept it, with data that has only a {@code text}. */
    public Builder answerEvent(String value) { this.answerEvent = value; return this; }
    /** Text that the agent receives in each turn, before the events. Optional. */
    public Builder instructions(String value) { this.instructions = value; return this; }
    /** Lets events of visitors start turns, within this budget. Without it, the agent does not receive their events. Optional. */
    public Builder visitors(VisitorBudget value) { this.visitors = value; return this; }

    public RoomAgent build() { return new RoomAgent(Objects.requireNonNull(agentType, "agentType is required"), Objects.requireNonNull(events, "events is required"), Objects.requireNonNull(answerEvent, "answerEvent is required"), instructions, visitors); }
  }
}
