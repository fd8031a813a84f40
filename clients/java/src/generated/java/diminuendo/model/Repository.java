// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * A git repository that sessions can begin with. The gateway keeps a mirror of it, from which each session gets its own clone.
 * @param id ID of a registered repository, assigned by the gateway.
 * @param name Display name of a repository.
 * @param kind Place of a repository.
 * <ul>
 * <li>{@code folder}: a folder on the gateway's machine.
 * <li>{@code git}: any server that serves git over HTTPS.
 * <li>{@code github}, {@code gitlab}: a repository at that service, with pull requests and checks.
 * <li>{@code gitea}: the same at Gitea or Forgejo.
 * </ul> See {@link RepositoryKind}.
 * @param location Real path of the folder, or URL of the repository.
 * @param credential Credential of the tenant with the token for the server. Optional.
 * @param ownLogin Web address of the folder's remote for which the gateway's user has agreed that pull requests use their own login. Optional.
 * @param ownLoginAccount Account of {@code gh} that the user has chosen for {@code ownLogin}. Absent if the active one is used. Optional.
 * @param isTrusted False until somebody agrees that agents and git use the repository's own hooks, MCP servers and similar settings. Meanwhile only an
 * agent uses them in which the gateway's user has trusted the folder. Absent means true.
 * <p>Consent belongs to the project, which is recognized by its first commits. If the folder has another project, this becomes false, and the
 * trust that agents have recorded stops counting. The repository also loses its commands, {@code copyFiles}, {@code ownLogin}, {@code acceptedVersions},
 * permission rules and permitted hosts.
 * <p>An agent in which the user has marked the folder as untrusted never uses them. OpenCode records no trust.
 * <p>Until then, git uses the user's global settings and hooks, but only the harmless settings of a folder's own {@code .git/config}. This has the
 * following effects:
 * <ul>
 * <li>A push fails if the folder sets {@code core.sshCommand}, a credential helper, a proxy or a URL rewrite, because it could reach another server or use another account. The same holds for a remote that needs a helper such as {@code ext::}, or whose path is relative or inside the folder.
 * <li>A commit, a push or an update fails if one of its hooks was left out, unless the request has {@code skipHooks}.
 * <li>Signing fails if the folder names a signing program, unless the request has {@code skipSigning}.
 * <li>A delivery by {@code merge} or {@code apply} fails if settings other than aliases, {@code hook.*} and {@code core.hooksPath} were left out. A branch can still be delivered.
 * </ul> Optional.
 * @param acceptedVersions Versions of pull requests that people have accepted, newest first. Optional.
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
 * @param autoReview Present if finished work is reviewed automatically. Optional.
 * @param state {@code mirroring} until the mirror is complete. Sessions can be created before. If it has {@code failed}, the next session tries again. Values: {@code mirroring}, {@code ready}, {@code failed}.
 * @param progress Progress of mirroring in percent. Optional.
 * @param message Reason why mirroring has failed. If the state is {@code ready}: why the mirror could not be brought up to date. Optional.
 * @param defaultBranch Branch that sessions begin from by default. Absent while it is unknown. Optional.
 * @param uncommittedFiles Number of files of a folder that differ from its HEAD or are untracked. Only present when a single repository is read. Optional.
 * @param uncommittedPaths Paths of the first 100 of {@code uncommittedFiles}. Optional.
 * @param createdBy User who registered the repository.
 * @param createdAt Time of the registration.
 */
public record Repository(
    String id,
    String name,
    String kind,
    String location,
    String credential,
    String ownLogin,
    String ownLoginAccount,
    Boolean isTrusted,
    List<String> acceptedVersions,
    String setupCommand,
    List<String> copyFiles,
    String runCommand,
    String fixCommand,
    String branchPattern,
    String testCommand,
    List<String> testPaths,
    Long testTimeLimitMs,
    List<String> workerLabels,
    List<String> unneededFilters,
    AutoReview autoReview,
    String state,
    Long progress,
    String message,
    String defaultBranch,
    Long uncommittedFiles,
    List<String> uncommittedPaths,
    String createdBy,
    Instant createdAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String name;
    private String kind;
    private String location;
    private String credential;
    private String ownLogin;
    private String ownLoginAccount;
    private Boolean isTrusted;
    private List<String> acceptedVersions;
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
    private AutoReview autoReview;
    private String state;
    private Long progress;
    private String message;
    private String defaultBranch;
    private Long uncommittedFiles;
    private List<String> uncommittedPaths;
    private String createdBy;
    private Instant createdAt;

    private Builder() {}

    /** ID of a registered repository, assigned by the gateway. */
    public Builder id(String value) { this.id = value; return this; }
    /** Display name of a repository. */
    public Builder name(String value) { this.name = value; return this; }
    /**
     * Place of a repository.
     * <ul>
     * <li>{@code folder}: a folder on the gateway's machine.
     * <li>{@code git}: any server that serves git over HTTPS.
     * <li>{@code github}, {@code gitlab}: a repository at that service, with pull requests and checks.
     * <li>{@code gitea}: the same at Gitea or Forgejo.
     * </ul> See {@link RepositoryKind}.
     */
    public Builder kind(String value) { this.kind = value; return this; }
    /** Real path of the folder, or URL of the repository. */
    public Builder location(String value) { this.location = value; return this; }
    /** Credential of the tenant with the token for the server. Optional. */
    public Builder credential(String value) { this.credential = value; return this; }
    /** Web address of the folder's remote for which the gateway's user has agreed that pull requests use their own login. Optional. */
    public Builder ownLogin(String value) { this.ownLogin = value; return this; }
    /** Account of {@code gh} that the user has chosen for {@code ownLogin}. Absent if the active one is used. Optional. */
    public Builder ownLoginAccount(String value) { this.ownLoginAccount = value; return this; }
    /**
     * False until somebody agrees that agents and git use the repository's own hooks, MCP servers and similar settings. Meanwhile only an
     * agent uses them in which the gateway's user has trusted the folder. Absent means true.
     * <p>Consent belongs to the project, which is recognized by its first commits. If the folder has another project, this becomes false, and the
     * trust that agents have recorded stops counting. The repository also loses its commands, {@code copyFiles}, {@code ownLogin}, {@code acceptedVersions},
     * permission rules and permitted hosts.
     * <p>An agent in which the user has marked the folder as untrusted never uses them. OpenCode records no trust.
     * <p>Until then, git uses the user's global settings and hooks, but only the harmless settings of a folder's own {@code .git/config}. This has the
     * following effects:
     * <ul>
     * <li>A push fails if the folder sets {@code core.sshCommand}, a credential helper, a proxy or a URL rewrite, because it could reach another server or use another account. The same holds for a remote that needs a helper such as {@code ext::}, or whose path is relative or inside the folder.
     * <li>A commit, a push or an update fails if one of its hooks was left out, unless the request has {@code skipHooks}.
     * <li>Signing fails if the folder names a signing program, unless the request has {@code skipSigning}.
     * <li>A delivery by {@code merge} or {@code apply} fails if settings other than aliases, {@code hook.*} and {@code core.hooksPath} were left out. A branch can still be delivered.
     * </ul> Optional.
     */
    public Builder isTrusted(boolean value) { this.isTrusted = value; return this; }
    /** Versions of pull requests that people have accepted, newest first. Optional. */
    public Builder acceptedVersions(List<String> value) { this.acceptedVersions = value; return this; }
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
    /** Present if finished work is reviewed automatically. Optional. */
    public Builder autoReview(AutoReview value) { this.autoReview = value; return this; }
    /** {@code mirroring} until the mirror is complete. Sessions can be created before. If it has {@code failed}, the next session tries again. Values: {@code mirroring}, {@code ready}, {@code failed}. */
    public Builder state(String value) { this.state = value; return this; }
    /** Progress of mirroring in percent. Optional. */
    public Builder progress(long value) { this.progress = value; return this; }
    /** Reason why mirroring has failed. If the state is {@code ready}: why the mirror could not be brought up to date. Optional. */
    public Builder message(String value) { this.message = value; return this; }
    /** Branch that sessions begin from by default. Absent while it is unknown. Optional. */
    public Builder defaultBranch(String value) { this.defaultBranch = value; return this; }
    /** Number of files of a folder that differ from its HEAD or are untracked. Only present when a single repository is read. Optional. */
    public Builder uncommittedFiles(long value) { this.uncommittedFiles = value; return this; }
    /** Paths of the first 100 of {@code uncommittedFiles}. Optional. */
    public Builder uncommittedPaths(List<String> value) { this.uncommittedPaths = value; return this; }
    /** User who registered the repository. */
    public Builder createdBy(String value) { this.createdBy = value; return this; }
    /** Time of the registration. */
    public Builder createdAt(Instant value) { this.createdAt = value; return this; }

    public Repository build() { return new Repository(id, name, kind, location, credential, ownLogin, ownLoginAccount, isTrusted, acceptedVersions, setupCommand, copyFiles, runCommand, fixCommand, branchPattern, testCommand, testPaths, testTimeLimitMs, workerLabels, unneededFilters, autoReview, state, progress, message, defaultBranch, uncommittedFiles, uncommittedPaths, createdBy, createdAt); }
  }
}
