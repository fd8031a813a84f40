// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;
import java.util.Objects;

/**
 * Request body for registering a repository.
 * @param kind See {@code RepositoryKind}. Values: {@code folder}, {@code git}, {@code github}, {@code gitlab}, {@code gitea}.
 * @param location Absolute path of a folder on the gateway's machine, or URL of the repository without a user name and password.
 * @param name Display name. By default the last part of {@code location}. Optional.
 * @param credential Credential of the tenant with the token for the server, or with {@code USER:PASSWORD}. The caller also needs {@code credential:manage}. Without it,
 * {@code github} uses the tenant's integration if that is for the same server. Optional.
 * @param isTrusted Whether agents and git may use the repository's own hooks, MCP servers and similar settings. True by default. Optional.
 * @param setupCommand Command that runs in each new clone before its first turn, such as {@code npm ci}. Optional.
 * @param copyFiles Ignored files of a folder that each new clone gets, such as {@code .env}. Optional.
 * @param runCommand Command that starts the application for a preview, such as {@code npm run dev}. Optional.
 * @param fixCommand Command that updates lock files, formats code and runs generators, such as <code>npm install &#38;&#38; npm run format</code>. A landing runs it on a fresh
 * copy before a repair and after one, with the time limit of a test run, and commits the files that it writes. Optional.
 * @param branchPattern Name of the branch of each new session. By default <code>diminuendo/{slug}-{id}</code>. Optional.
 * @param testCommand Command that runs the tests and exits with 0 if they pass, such as {@code npm test}. Optional.
 * @param testPaths Files that belong to the tests; all others are code. If absent or empty, those of common layouts, such as {@code tests/} and {@code *.test.*}. Optional.
 * @param testTimeLimitMs Time after which a run of {@code testCommand} is stopped, in milliseconds. By default 10 minutes. Optional.
 * @param workerLabels Labels that a worker of a cluster must all have to run a session. A gateway without a cluster must have them itself. Otherwise it fails
 * with {@code AGENT_UNAVAILABLE}.
 * <p>A new session goes to a worker that has the labels, a free slot and room on its disk. The gateway that was asked comes first, then the
 * least loaded one, and of those the one with the fewest labels. Forks, attempts and reviewers begin beside their original if they can, and
 * their tests run on any worker with the labels. Once its agent has run, a session waits for a slot of that worker. Before that, it moves
 * to any worker that gets a free slot. Changed labels count from the next start of the agent.
 * <p>While no worker fits, a session can be created, read, renamed, archived, deleted and given turns, which wait. Requests for files, git,
 * terminals, previews or forks fail with {@code OWNER_UNAVAILABLE}. Imports, comparisons and reviews wait too, and tests and sign-ins of agents
 * fail with {@code AGENT_UNAVAILABLE}. Optional.
 * @param unneededFilters Filters of git without which the files of a repository may be committed. Otherwise, a commit, an update, a delivery, a push or a landing
 * fails with {@code INVALID_STATE} if it adds or changes a file whose filter the session cannot run. A filter that the session can run is used
 * all the same. Optional.
 */
public record NewRepository(
    String kind,
    String location,
    String name,
    String credential,
    Boolean isTrusted,
    String setupCommand,
    List<String> copyFiles,
    String runCommand,
    String fixCommand,
    String branchPattern,
    String testCommand,
    List<String> testPaths,
    Long testTimeLimitMs,
    List<String> workerLabels,
    List<String> unneededFilters) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String kind;
    private String location;
    private String name;
    private String credential;
    private Boolean isTrusted;
    private String setupCommand;
    private List<String> copyFiles;
    private String runCommand;
    private String fixCommand;
    private String branchPattern;
    private String testCommand;
    private List<String> testPaths;
    private Long testTimeLimitMs;
    private List<String> workerLabels;
    private List<String> unneededFilters;

    private Builder() {}

    /** See {@code RepositoryKind}. Values: {@code folder}, {@code git}, {@code github}, {@code gitlab}, {@code gitea}. */
    public Builder kind(String value) { this.kind = value; return this; }
    /** Absolute path of a folder on the gateway's machine, or URL of the repository without a user name and password. */
    public Builder location(String value) { this.location = value; return this; }
    /** Display name. By default the last part of {@code location}. Optional. */
    public Builder name(String value) { this.name = value; return this; }
    /**
     * Credential of the tenant with the token for the server, or with {@code USER:PASSWORD}. The caller also needs {@code credential:manage}. Without it,
     * {@code github} uses the tenant's integration if that is for the same server. Optional.
     */
    public Builder credential(String value) { this.credential = value; return this; }
    /** Whether agents and git may use the repository's own hooks, MCP servers and similar settings. True by default. Optional. */
    public Builder isTrusted(boolean value) { this.isTrusted = value; return this; }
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
    /**
     * Labels that a worker of a cluster must all have to run a session. A gateway without a cluster must have them itself. Otherwise it fails
     * with {@code AGENT_UNAVAILABLE}.
     * <p>A new session goes to a worker that has the labels, a free slot and room on its disk. The gateway that was asked comes first, then the
     * least loaded one, and of those the one with the fewest labels. Forks, attempts and reviewers begin beside their original if they can, and
     * their tests run on any worker with the labels. Once its agent has run, a session waits for a slot of that worker. Before that, it moves
     * to any worker that gets a free slot. Changed labels count from the next start of the agent.
     * <p>While no worker fits, a session can be created, read, renamed, archived, deleted and given turns, which wait. Requests for files, git,
     * terminals, previews or forks fail with {@code OWNER_UNAVAILABLE}. Imports, comparisons and reviews wait too, and tests and sign-ins of agents
     * fail with {@code AGENT_UNAVAILABLE}. Optional.
     */
    public Builder workerLabels(List<String> value) { this.workerLabels = value; return this; }
    /**
     * Filters of git without which the files of a repository may be committed. Otherwise, a commit, an update, a delivery, a push or a landing
     * fails with {@code INVALID_STATE} if it adds or changes a file whose filter the session cannot run. A filter that the session can run is used
     * all the same. Optional.
     */
    public Builder unneededFilters(List<String> value) { this.unneededFilters = value; return this; }

    public NewRepository build() { return new NewRepository(Objects.requireNonNull(kind, "kind is required"), Objects.requireNonNull(location, "location is required"), name, credential, isTrusted, setupCommand, copyFiles, runCommand, fixCommand, branchPattern, testCommand, testPaths, testTimeLimitMs, workerLabels, unneededFilters); }
  }
}
