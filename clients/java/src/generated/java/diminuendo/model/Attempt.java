// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The work of one agent in a comparison.
 * @param sessionId Session of the attempt, a fork of the comparison's session.
 * @param name Display name of the attempt.
 * @param agentType Agent type: the name of an entry in the agent catalogue.
 * @param settings Settings that the attempt was started with. Optional.
 * @param state State of its turn. {@code waiting}: the agent needs a permission or an answer in the attempt's session. Values: {@code starting}, {@code running}, {@code waiting}, {@code completed}, {@code failed}, {@code stopped}.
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
    List<String> provenFailures) {}
