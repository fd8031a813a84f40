// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Settings by which the clones of a repository are prepared, started and tested.
 * <p>The set-up command runs in bash, or in {@code sh} if there is no bash. If a turn is stopped during the command, the next turn runs it again.
 * After a failure, it also runs again once somebody permits a host in that session. A session without a command gets the repository's new
 * one when its agent next starts.
 * <p>The result of a single {@code npm ci} or {@code npm install} is saved, once for each user and repository. The command runs again after a day or a
 * restart of the machine. It also runs again if a {@code package.json}, the lock file, an {@code .npmrc}, the variables of npm and Node.js, the version
 * of Node.js or the sandbox's hosts differ. Nothing is saved if the command changes the lock file, installs a local archive, or writes the
 * workspace's path into a package. Nothing is saved either in a session that is from a pull request, or has edited files or an open
 * terminal.
 * <p>{@code copyFiles} copies at most 1,000 files and 100 MiB, and no symlink that leaves the folder. The copies stay out of commits and
 * checkpoints.
 * @param setupCommand Command that runs in each new clone before its first turn, such as {@code npm ci}. Optional.
 * @param copyFiles Ignored files of a folder that each new clone gets, such as {@code .env}. Optional.
 * @param runCommand Command that starts the application for a preview, such as {@code npm run dev}. Optional.
 * @param fixCommand Command that updates lock files, formats code and runs generators, such as <code>npm install &#38;&#38; npm run format</code>. A landing runs it on a fresh
 * copy before a repair and after one, with the time limit of a test run, and commits the files that it writes. Optional.
 * @param branchPattern Name of the branch of each new session. By default <code>diminuendo/{slug}-{id}</code>. Optional.
 * @param testCommand Command that runs the tests and exits with 0 if they pass, such as {@code npm test}. Optional.
 * @param testPaths Files that belong to the tests; all others are code. If absent or empty, those of common layouts, such as {@code tests/} and {@code *.test.*}. Optional.
 * @param testTimeLimitMs Time after which a run of {@code testCommand} is stopped, in milliseconds. By default 10 minutes. Optional.
 */
public record RepositorySetup(
    String setupCommand,
    List<String> copyFiles,
    String runCommand,
    String fixCommand,
    String branchPattern,
    String testCommand,
    List<String> testPaths,
    Long testTimeLimitMs) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String setupCommand;
    private List<String> copyFiles;
    private String runCommand;
    private String fixCommand;
    private String branchPattern;
    private String testCommand;
    private List<String> testPaths;
    private Long testTimeLimitMs;

    private Builder() {}

    /** Command that runs in each new clone before its first turn, such as {@code npm ci}. Optional. */
    public Builder setupCommand(String value) { this.setupCommand = value; return this; }
    /** Ignored files of a folder that each new clone gets, such as {@code .env}. Optional. */
    public Builder copyFiles(List<String> value) { this.copyFiles = value; return this; }
    /** Command that starts the application for a preview, such as {@code npm run dev}. Optional. */
    public Builder runCommand(String value) { this.runCommand = value; return this; }
    /**
     * Command that updates lock files, formats code and runs generators, such as <code>npm install &#38;&#38; npm run format</code>. A landing runs it on a fresh
     * copy before a repair and after one, with the time limit of a test run, and commits the files that it writes. Optional.
     */
    public Builder fixCommand(String value) { this.fixCommand = value; return this; }
    /** Name of the branch of each new session. By default <code>diminuendo/{slug}-{id}</code>. Optional. */
    public Builder branchPattern(String value) { this.branchPattern = value; return this; }
    /** Command that runs the tests and exits with 0 if they pass, such as {@code npm test}. Optional. */
    public Builder testCommand(String value) { this.testCommand = value; return this; }
    /** Files that belong to the tests; all others are code. If absent or empty, those of common layouts, such as {@code tests/} and {@code *.test.*}. Optional. */
    public Builder testPaths(List<String> value) { this.testPaths = value; return this; }
    /** Time after which a run of {@code testCommand} is stopped, in milliseconds. By default 10 minutes. Optional. */
    public Builder testTimeLimitMs(long value) { this.testTimeLimitMs = value; return this; }

    public RepositorySetup build() { return new RepositorySetup(setupCommand, copyFiles, runCommand, fixCommand, branchPattern, testCommand, testPaths, testTimeLimitMs); }
  }
}
