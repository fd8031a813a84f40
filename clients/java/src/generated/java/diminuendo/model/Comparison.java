// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * Attempts at one task, with the results of each attempt's code on the existing tests and on the tests of every attempt.
 * @param id ID of a comparison, assigned by the gateway.
 * @param sessionId Session that the attempts were forked from. The comparison is visible to those who can see this session.
 * @param name Display name of the comparison.
 * @param text Prompt that every attempt received.
 * @param state State of a comparison.
 * <ul>
 * <li>{@code running}: at least one attempt has not ended.
 * <li>{@code testing}: all attempts have ended, and test runs remain.
 * <li>{@code ready}: the results are complete.
 * <li>{@code stopped}: a user has stopped it.
 * <li>{@code kept}: a user has kept one attempt.
 * </ul> See {@link ComparisonState}.
 * @param needsPerson True while an attempt is {@code waiting}. Optional.
 * @param round Number of the round that the results belong to. Feedback and retesting each begin a new one.
 * @param repositoryId Registered repository of the session. Optional.
 * @param testCommand Test command of this round. Without one, only changes and cost are compared. Optional.
 * @param hint Advice for people, such as how to add a test command. Optional.
 * @param keptSessionId Session of the attempt that was kept. Optional.
 * @param createdBy User who started the comparison.
 * @param createdAt Time of the start.
 * @param updatedAt Time of the last change.
 * @param base The code before the task.
 * @param attempts The attempts, in the order of the request.
 */
public record Comparison(
    String id,
    String sessionId,
    String name,
    String text,
    String state,
    Boolean needsPerson,
    long round,
    String repositoryId,
    String testCommand,
    String hint,
    String keptSessionId,
    String createdBy,
    Instant createdAt,
    Instant updatedAt,
    ComparisonBase base,
    List<Attempt> attempts) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String sessionId;
    private String name;
    private String text;
    private String state;
    private Boolean needsPerson;
    private long round;
    private String repositoryId;
    private String testCommand;
    private String hint;
    private String keptSessionId;
    private String createdBy;
    private Instant createdAt;
    private Instant updatedAt;
    private ComparisonBase base;
    private List<Attempt> attempts;

    private Builder() {}

    /** ID of a comparison, assigned by the gateway. */
    public Builder id(String value) { this.id = value; return this; }
    /** Session that the attempts were forked from. The comparison is visible to those who can see this session. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Display name of the comparison. */
    public Builder name(String value) { this.name = value; return this; }
    /** Prompt that every attempt received. */
    public Builder text(String value) { this.text = value; return this; }
    /**
     * State of a comparison.
     * <ul>
     * <li>{@code running}: at least one attempt has not ended.
     * <li>{@code testing}: all attempts have ended, and test runs remain.
     * <li>{@code ready}: the results are complete.
     * <li>{@code stopped}: a user has stopped it.
     * <li>{@code kept}: a user has kept one attempt.
     * </ul> See {@link ComparisonState}.
     */
    public Builder state(String value) { this.state = value; return this; }
    /** True while an attempt is {@code waiting}. Optional. */
    public Builder needsPerson(boolean value) { this.needsPerson = value; return this; }
    /** Number of the round that the results belong to. Feedback and retesting each begin a new one. */
    public Builder round(long value) { this.round = value; return this; }
    /** Registered repository of the session. Optional. */
    public Builder repositoryId(String value) { this.repositoryId = value; return this; }
    /** Test command of this round. Without one, only changes and cost are compared. Optional. */
    public Builder testCommand(String value) { this.testCommand = value; return this; }
    /** Advice for people, such as how to add a test command. Optional. */
    public Builder hint(String value) { this.hint = value; return this; }
    /** Session of the attempt that was kept. Optional. */
    public Builder keptSessionId(String value) { this.keptSessionId = value; return this; }
    /** User who started the comparison. */
    public Builder createdBy(String value) { this.createdBy = value; return this; }
    /** Time of the start. */
    public Builder createdAt(Instant value) { this.createdAt = value; return this; }
    /** Time of the last change. */
    public Builder updatedAt(Instant value) { this.updatedAt = value; return this; }
    /** The code before the task. */
    public Builder base(ComparisonBase value) { this.base = value; return this; }
    /** The attempts, in the order of the request. */
    public Builder attempts(List<Attempt> value) { this.attempts = value; return this; }

    public Comparison build() { return new Comparison(id, sessionId, name, text, state, needsPerson, round, repositoryId, testCommand, hint, keptSessionId, createdBy, createdAt, updatedAt, base, attempts); }
  }
}
