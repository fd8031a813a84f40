// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The work of one agent in a comparison.
 * @param sessionId Session of the attempt, a fork of the comparison's session.
 * @param name Display name of the attempt.
 * @param agentType Agent type: the name of an entry in the agent catalogue.
 * @param settings Settings that the attempt was started with. Optional.
 * @param state State of its turn. {@code waiting}: the attempt's session needs a permission or an answer, or has a pause that only a person ends. Values: {@code starting}, {@code running}, {@code waiting}, {@code completed}, {@code failed}, {@code stopped}.
 * @param error Reason why the attempt has failed. Optional.
 * @param durationMs Duration of its turns in milliseconds. Optional.
 * @param usage Sum of the usage of its turns in this comparison. Optional.
 * @param changes Size of its changes. Absent until it has ended. Optional.
 * @param testChanges Test files that it has changed. Absent until it has ended. Optional.
 * @param tests Runs of its code, one for each set of tests.
 * @param verdict Summary of the runs. Absent if the attempt is not tested. Optional.
 * @param provenFailures Origins of the tests that it fails although they pass with their own code. Feedback sends these. Absent if the attempt is not tested. Optional.
 */
public record Attempt(
    String sessionId,
    String name,
    String agentType,
    SettingValues settings,
    String state,
    String error,
    Long durationMs,
    TurnUsage usage,
    ChangeTotals changes,
    List<TestChange> testChanges,
    List<TestRun> tests,
    AttemptVerdict verdict,
    List<String> provenFailures) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private String name;
    private String agentType;
    private SettingValues settings;
    private String state;
    private String error;
    private Long durationMs;
    private TurnUsage usage;
    private ChangeTotals changes;
    private List<TestChange> testChanges;
    private List<TestRun> tests;
    private AttemptVerdict verdict;
    private List<String> provenFailures;

    private Builder() {}

    /** Session of the attempt, a fork of the comparison's session. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Display name of the attempt. */
    public Builder name(String value) { this.name = value; return this; }
    /** Agent type: the name of an entry in the agent catalogue. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** Settings that the attempt was started with. Optional. */
    public Builder settings(SettingValues value) { this.settings = value; return this; }
    /** State of its turn. {@code waiting}: the attempt's session needs a permission or an answer, or has a pause that only a person ends. Values: {@code starting}, {@code running}, {@code waiting}, {@code completed}, {@code failed}, {@code stopped}. */
    public Builder state(String value) { this.state = value; return this; }
    /** Reason why the attempt has failed. Optional. */
    public Builder error(String value) { this.error = value; return this; }
    /** Duration of its turns in milliseconds. Optional. */
    public Builder durationMs(long value) { this.durationMs = value; return this; }
    /** Sum of the usage of its turns in this comparison. Optional. */
    public Builder usage(TurnUsage value) { this.usage = value; return this; }
    /** Size of its changes. Absent until it has ended. Optional. */
    public Builder changes(ChangeTotals value) { this.changes = value; return this; }
    /** Test files that it has changed. Absent until it has ended. Optional. */
    public Builder testChanges(List<TestChange> value) { this.testChanges = value; return this; }
    /** Runs of its code, one for each set of tests. */
    public Builder tests(List<TestRun> value) { this.tests = value; return this; }
    /** Summary of the runs. Absent if the attempt is not tested. Optional. */
    public Builder verdict(AttemptVerdict value) { this.verdict = value; return this; }
    /** Origins of the tests that it fails although they pass with their own code. Feedback sends these. Absent if the attempt is not tested. Optional. */
    public Builder provenFailures(List<String> value) { this.provenFailures = value; return this; }

    public Attempt build() { return new Attempt(sessionId, name, agentType, settings, state, error, durationMs, usage, changes, testChanges, tests, verdict, provenFailures); }
  }
}
