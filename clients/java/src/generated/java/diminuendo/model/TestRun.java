// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * One run of the test command, on one combination of code and tests.
 * <p>Runs share the result of the set-up command, unless they differ in a file that it has read. They also share the tenant's downloads of
 * npm, pnpm and pip. Before a run reuses a workspace, all changes of the previous run are undone, also in dependencies, {@code .git} and the home
 * folder.
 * <p>A combination that passes runs once. One that fails runs twice, and up to six times if that fits into ten seconds and the runner names
 * its failed tests. A missing name counts as {@code failed} instead of {@code incompatible} if it only reads as {@code undefined}, or if the output is too
 * long to be stored whole.
 * @param id ID of a test run, unique within its comparison.
 * @param of Origin of the tests: {@code base} for the existing ones, or the session ID of an attempt.
 * @param status Status of a test run.
 * <ul>
 * <li>{@code pending}, {@code running}: it has not ended.
 * <li>{@code passed}, {@code failed}: the result of the test command.
 * <li>{@code incompatible}: the tests fail only because they use names that this code does not have. This is not a verdict on the code.
 * <li>{@code timed_out}: the command exceeded the repository's {@code testTimeLimitMs}.
 * <li>{@code error}: the command could not run, for example because the set-up failed, or its failure did not repeat.
 * <li>{@code cancelled}: it was stopped, or one of its attempts did not complete.
 * </ul> See {@link TestRunStatus}.
 * @param passed Whether the tests passed. Null unless {@code status} is {@code passed} or {@code failed}.
 * @param missingNames Names that the tests use and the code does not have. Optional.
 * @param exitCode Exit code of the command. Absent if it did not exit by itself. Optional.
 * @param durationMs Duration of the command in milliseconds. Optional.
 * @param cause Present if the status is {@code error} because the machine or the set-up has kept the tests from giving a result. See {@link TestRunCause}. Optional.
 * @param message Reason why the run has no result. Optional.
 * @param output Output of the command. Within a comparison, at most its last 2,000 characters; in a list of comparisons, empty.
 * @param outputTruncated True if the command wrote more than {@code output} contains. Absent otherwise. Optional.
 */
public record TestRun(
    String id,
    String of,
    String status,
    @JsonInclude Boolean passed,
    List<String> missingNames,
    Long exitCode,
    Long durationMs,
    String cause,
    String message,
    String output,
    Boolean outputTruncated) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String of;
    private String status;
    private Boolean passed;
    private List<String> missingNames;
    private Long exitCode;
    private Long durationMs;
    private String cause;
    private String message;
    private String output;
    private Boolean outputTruncated;

    private Builder() {}

    /** ID of a test run, unique within its comparison. */
    public Builder id(String value) { this.id = value; return this; }
    /** Origin of the tests: {@code base} for the existing ones, or the session ID of an attempt. */
    public Builder of(String value) { this.of = value; return this; }
    /**
     * Status of a test run.
     * <ul>
     * <li>{@code pending}, {@code running}: it has not ended.
     * <li>{@code passed}, {@code failed}: the result of the test command.
     * <li>{@code incompatible}: the tests fail only because they use names that this code does not have. This is not a verdict on the code.
     * <li>{@code timed_out}: the command exceeded the repository's {@code testTimeLimitMs}.
     * <li>{@code error}: the command could not run, for example because the set-up failed, or its failure did not repeat.
     * <li>{@code cancelled}: it was stopped, or one of its attempts did not complete.
     * </ul> See {@link TestRunStatus}.
     */
    public Builder status(String value) { this.status = value; return this; }
    /** Whether the tests passed. Null unless {@code status} is {@code passed} or {@code failed}. */
    public Builder passed(boolean value) { this.passed = value; return this; }
    /** Names that the tests use and the code does not have. Optional. */
    public Builder missingNames(List<String> value) { this.missingNames = value; return this; }
    /** Exit code of the command. Absent if it did not exit by itself. Optional. */
    public Builder exitCode(long value) { this.exitCode = value; return this; }
    /** Duration of the command in milliseconds. Optional. */
    public Builder durationMs(long value) { this.durationMs = value; return this; }
    /** Present if the status is {@code error} because the machine or the set-up has kept the tests from giving a result. See {@link TestRunCause}. Optional. */
    public Builder cause(String value) { this.cause = value; return this; }
    /** Reason why the run has no result. Optional. */
    public Builder message(String value) { this.message = value; return this; }
    /** Output of the command. Within a comparison, at most its last 2,000 characters; in a list of comparisons, empty. */
    public Builder output(String value) { this.output = value; return this; }
    /** True if the command wrote more than {@code output} contains. Absent otherwise. Optional. */
    public Builder outputTruncated(boolean value) { this.outputTruncated = value; return this; }

    public TestRun build() { return new TestRun(id, of, status, passed, missingNames, exitCode, durationMs, cause, message, output, outputTruncated); }
  }
}
