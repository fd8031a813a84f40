// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.OrNull;
import java.util.List;

/**
 * Request body for changing a repository. Omitted fields stay unchanged, and null removes a field.
 * @param name New display name. Optional.
 * @param location New path or URL, which is checked like that of a new repository of the same kind. Existing sessions then fetch from it, and push and
 * deliver to it. If the repository keeps a credential, the caller also needs {@code credential:manage}.
 * <p>If it has another project, or cannot be fetched within 5 seconds, the repository loses its consent as described for {@code isTrusted}. The
 * other fields of the request still apply.
 * <p>In existing clones, the last 20 former URLs lead to the new location too. The gateway keeps following a pull request if it has the same
 * number there. Optional.
 * @param credential New credential. The caller also needs {@code credential:manage}. Optional.
 * @param ownLogin Web address of a remote of the folder, such as {@code https://github.com/acme/shop}. It agrees that pull requests there use the token that the
 * gateway's user has in {@code gh}, {@code glab} or git's credential helper, until the remote or {@code location} changes. Null withdraws that. The caller
 * also needs {@code credential:manage}. Fails with {@code FORBIDDEN} outside of development mode.
 * <p>Set it also if the web address of the server differs from its SSH host. If the login of {@code glab} has expired, it gets one attempt to
 * refresh it. Without {@code ownLogin}, pull requests use the token of the GitHub integration, or of a registered repository at that server. Optional.
 * @param ownLoginAccount Account of {@code gh} for the folder's pull requests, and for its pushes and fetches over HTTPS, at the host of {@code ownLogin}. Null selects the
 * active account. It requires {@code ownLogin} and the same rights, and ends with it. If the host denies a push or a pull request, the error has
 * a detail {@code may be NAME} for {@code /body/ownLoginAccount} for each other account.
 * <p>SSH keeps using the user's key, and the active account of {@code gh} does not change. Optional.
 * @param setupCommand New command for new clones, and for sessions in which none has succeeded. Optional.
 * @param copyFiles New list of ignored files for new clones. It may be empty. Optional.
 * @param runCommand New command that starts the application. Optional.
 * @param branchPattern New pattern for the branches of new sessions. Optional.
 * @param testCommand New command that runs the tests. Optional.
 * @param fixCommand New command that updates lock files, formats code and runs generators. An open landing gets it with its next approval. Optional.
 * @param testPaths New patterns of test files. An empty list restores the default. Optional.
 * @param testTimeLimitMs New time limit of a test run, in milliseconds. Optional.
 * @param autoReview New settings for automatic reviews, with all fields. Optional.
 * @param workerLabels New labels, which apply when a session next gets a worker. An empty list removes them. Optional.
 * @param unneededFilters New names of the filters that files do not need. An empty list removes them. Optional.
 * @param reviewedSetup The {@code hash} of a proposal that a person has accepted or dismissed. It changes no setting: to accept them, send them too. Optional.
 * @param isTrusted Gives or withdraws the consent for the repository's own branches. False also withdraws that for all versions of pull requests. Optional.
 * @param acceptedVersions Versions from a {@code TrustRequest} that a person has accepted. They are added, and the repository keeps the newest 100. Optional.
 */
public record RepositoryPatch(
    String name,
    String location,
    OrNull<String> credential,
    OrNull<String> ownLogin,
    OrNull<String> ownLoginAccount,
    OrNull<String> setupCommand,
    List<String> copyFiles,
    OrNull<String> runCommand,
    OrNull<String> branchPattern,
    OrNull<String> testCommand,
    OrNull<String> fixCommand,
    List<String> testPaths,
    OrNull<Long> testTimeLimitMs,
    OrNull<AutoReview> autoReview,
    List<String> workerLabels,
    List<String> unneededFilters,
    String reviewedSetup,
    Boolean isTrusted,
    List<String> acceptedVersions) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private String location;
    private OrNull<String> credential;
    private OrNull<String> ownLogin;
    private OrNull<String> ownLoginAccount;
    private OrNull<String> setupCommand;
    private List<String> copyFiles;
    private OrNull<String> runCommand;
    private OrNull<String> branchPattern;
    private OrNull<String> testCommand;
    private OrNull<String> fixCommand;
    private List<String> testPaths;
    private OrNull<Long> testTimeLimitMs;
    private OrNull<AutoReview> autoReview;
    private List<String> workerLabels;
    private List<String> unneededFilters;
    private String reviewedSetup;
    private Boolean isTrusted;
    private List<String> acceptedVersions;

    private Builder() {}

    /** New display name. Optional. */
    public Builder name(String value) { this.name = value; return this; }
    /**
     * New path or URL, which is checked like that of a new repository of the same kind. Existing sessions then fetch from it, and push and
     * deliver to it. If the repository keeps a credential, the caller also needs {@code credential:manage}.
     * <p>If it has another project, or cannot be fetched within 5 seconds, the repository loses its consent as described for {@code isTrusted}. The
     * other fields of the request still apply.
     * <p>In existing clones, the last 20 former URLs lead to the new location too. The gateway keeps following a pull request if it has the same
     * number there. Optional.
     */
    public Builder location(String value) { this.location = value; return this; }
    /** New credential. The caller also needs {@code credential:manage}. Optional. */
    public Builder credential(String value) { this.credential = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code credential}. */
    public Builder credentialAsNull() { this.credential = new OrNull<>(null); return this; }
    /**
     * Web address of a remote of the folder, such as {@code https://github.com/acme/shop}. It agrees that pull requests there use the token that the
     * gateway's user has in {@code gh}, {@code glab} or git's credential helper, until the remote or {@code location} changes. Null withdraws that. The caller
     * also needs {@code credential:manage}. Fails with {@code FORBIDDEN} outside of development mode.
     * <p>Set it also if the web address of the server differs from its SSH host. If the login of {@code glab} has expired, it gets one attempt to
     * refresh it. Without {@code ownLogin}, pull requests use the token of the GitHub integration, or of a registered repository at that server. Optional.
     */
    public Builder ownLogin(String value) { this.ownLogin = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code ownLogin}. */
    public Builder ownLoginAsNull() { this.ownLogin = new OrNull<>(null); return this; }
    /**
     * Account of {@code gh} for the folder's pull requests, and for its pushes and fetches over HTTPS, at the host of {@code ownLogin}. Null selects the
     * active account. It requires {@code ownLogin} and the same rights, and ends with it. If the host denies a push or a pull request, the error has
     * a detail {@code may be NAME} for {@code /body/ownLoginAccount} for each other account.
     * <p>SSH keeps using the user's key, and the active account of {@code gh} does not change. Optional.
     */
    public Builder ownLoginAccount(String value) { this.ownLoginAccount = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code ownLoginAccount}. */
    public Builder ownLoginAccountAsNull() { this.ownLoginAccount = new OrNull<>(null); return this; }
    /** New command for new clones, and for sessions in which none has succeeded. Optional. */
    public Builder setupCommand(String value) { this.setupCommand = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code setupCommand}. */
    public Builder setupCommandAsNull() { this.setupCommand = new OrNull<>(null); return this; }
    /** New list of ignored files for new clones. It may be empty. Optional. */
    public Builder copyFiles(List<String> value) { this.copyFiles = value; return this; }
    /** New command that starts the application. Optional. */
    public Builder runCommand(String value) { this.runCommand = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code runCommand}. */
    public Builder runCommandAsNull() { this.runCommand = new OrNull<>(null); return this; }
    /** New pattern for the branches of new sessions. Optional. */
    public Builder branchPattern(String value) { this.branchPattern = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code branchPattern}. */
    public Builder branchPatternAsNull() { this.branchPattern = new OrNull<>(null); return this; }
    /** New command that runs the tests. Optional. */
    public Builder testCommand(String value) { this.testCommand = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code testCommand}. */
    public Builder testCommandAsNull() { this.testCommand = new OrNull<>(null); return this; }
    /** New command that updates lock files, formats code and runs generators. An open landing gets it with its next approval. Optional. */
    public Builder fixCommand(String value) { this.fixCommand = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code fixCommand}. */
    public Builder fixCommandAsNull() { this.fixCommand = new OrNull<>(null); return this; }
    /** New patterns of test files. An empty list restores the default. Optional. */
    public Builder testPaths(List<String> value) { this.testPaths = value; return this; }
    /** New time limit of a test run, in milliseconds. Optional. */
    public Builder testTimeLimitMs(long value) { this.testTimeLimitMs = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code testTimeLimitMs}. */
    public Builder testTimeLimitMsAsNull() { this.testTimeLimitMs = new OrNull<>(null); return this; }
    /** New settings for automatic reviews, with all fields. Optional. */
    public Builder autoReview(AutoReview value) { this.autoReview = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code autoReview}. */
    public Builder autoReviewAsNull() { this.autoReview = new OrNull<>(null); return this; }
    /** New labels, which apply when a session next gets a worker. An empty list removes them. Optional. */
    public Builder workerLabels(List<String> value) { this.workerLabels = value; return this; }
    /** New names of the filters that files do not need. An empty list removes them. Optional. */
    public Builder unneededFilters(List<String> value) { this.unneededFilters = value; return this; }
    /** The {@code hash} of a proposal that a person has accepted or dismissed. It changes no setting: to accept them, send them too. Optional. */
    public Builder reviewedSetup(String value) { this.reviewedSetup = value; return this; }
    /** Gives or withdraws the consent for the repository's own branches. False also withdraws that for all versions of pull requests. Optional. */
    public Builder isTrusted(boolean value) { this.isTrusted = value; return this; }
    /** Versions from a {@code TrustRequest} that a person has accepted. They are added, and the repository keeps the newest 100. Optional. */
    public Builder acceptedVersions(List<String> value) { this.acceptedVersions = value; return this; }

    public RepositoryPatch build() { return new RepositoryPatch(name, location, credential, ownLogin, ownLoginAccount, setupCommand, copyFiles, runCommand, branchPattern, testCommand, fixCommand, testPaths, testTimeLimitMs, autoReview, workerLabels, unneededFilters, reviewedSetup, isTrusted, acceptedVersions); }
  }
}
