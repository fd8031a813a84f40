// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * A run of the repository's test command on a fresh copy of a session's files.
 * @param id ID of a test run, unique within its comparison.
 * @param status Status of a test run.
 * <ul>
 * <li>{@code pending}, {@code running}: it has not ended.
 * <li>{@code passed}, {@code failed}: the result of the test command.
 * <li>{@code incompatible}: the tests fail only because they use names that this code does not have. This is not a verdict on the code.
 * <li>{@code timed_out}: the command exceeded the repository's {@code testTimeLimitMs}.
 * <li>{@code error}: the command could not run, for example because the set-up failed, or its failure did not repeat.
 * <li>{@code cancelled}: it was stopped, or one of its attempts did not complete.
 * </ul> See {@link TestRunStatus}.
 * @param exitCode Exit code of the command. Absent if it did not exit by itself. Optional.
 * @param durationMs Duration of the command in milliseconds. Optional.
 * @param cause Present if the status is {@code error} because the machine or the set-up has kept the tests from giving a result. See {@link TestRunCause}. Optional.
 * @param message Reason why the run has no result. Optional.
 * @param outputTruncated True if the command wrote more than {@code output} contains. Absent otherwise. Optional.
 * @param command The test command.
 * @param output Output of the command. Empty until it has ended.
 * @param tree Tree of the tested files, like {@code to} of the changes.
 * @param isOutdated Whether the session's files have changed since.
 * @param createdAt Time at which the run was requested.
 */
public record SessionTestRun(
    String id,
    String status,
    Long exitCode,
    Long durationMs,
    String cause,
    String message,
    Boolean outputTruncated,
    String command,
    String output,
    String tree,
    boolean isOutdated,
    Instant createdAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String status;
    private Long exitCode;
    private Long durationMs;
    private String cause;
    private String message;
    private Boolean outputTruncated;
    private String command;
    private String output;
    private String tree;
    private boolean isOutdated;
    private Instant createdAt;

    private Builder() {}

    /** ID of a test run, unique within its comparison. */
    public Builder id(String value) { this.id = value; return this; }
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
    /** Exit code of the command. Absent if it did not exit by itself. Optional. */
    public Builder exitCode(long value) { this.exitCode = value; return this; }
    /** Duration of the command in milliseconds. Optional. */
    public Builder durationMs(long value) { this.durationMs = value; return this; }
    /** Present if the status is {@code error} because the machine or the set-up has kept the tests from giving a result. See {@link TestRunCause}. Optional. */
    public Builder cause(String value) { this.cause = value; return this; }
    /** Reason why the run has no result. Optional. */
    public Builder message(String value) { this.message = value; return this; }
    /** True if the command wrote more than {@code output} contains. Absent otherwise. Optional. */
    public Builder outputTruncated(boolean value) { this.outputTruncated = value; return this; }
    /** The test command. */
    public Builder command(String value) { this.command = value; return this; }
    /** Output of the command. Empty until it has ended. */
    public Builder output(String value) { this.output = value; return this; }
    /** Tree of the tested files, like {@code to} of the changes. */
    public Builder tree(String value) { this.tree = value; return this; }
    /** Whether the session's files have changed since. */
    public Builder isOutdated(boolean value) { this.isOutdated = value; return this; }
    /** Time at which the run was requested. */
    public Builder createdAt(Instant value) { this.createdAt = value; return this; }

    public SessionTestRun build() { return new SessionTestRun(id, status, exitCode, durationMs, cause, message, outputTruncated, command, output, tree, isOutdated, createdAt); }
  }
}
