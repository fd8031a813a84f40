// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Request body for starting a landing.
 * @param tree Tree of the working files that was reviewed: {@code to} of the changes. By default the present files are approved. Optional.
 * @param confirmUnread Tree of the working files, to confirm that the caller has read what is left of an earlier landing's repair. Without it, such a session
 * fails with {@code CONFLICT} and a detail for {@code /body/confirmUnread}: {@code must be TO to approve the changes since FROM}. A diff or patch of the
 * session between these two trees shows the unread changes. Optional.
 * @param task Prompt for work that is approved in advance. The agent gets it on the newest commit of the base. All changes of the session then count
 * as new code that no person has read. It excludes {@code tree} and {@code confirmUnread}. Optional.
 * @param after Sessions whose work has to land first, also in other repositories. A merged pull request counts too. Fails with {@code INVALID_MESSAGE}
 * if the caller cannot read one, or if one waits for this session. Optional.
 * @param job Groups it with the other landings of a plan. Three tasks of one job work at a time. By default that of a stopped landing before it. Optional.
 * @param way One of {@code landingWays} of the session's ways to deliver; by default the first. See {@link LandingWay}. Optional.
 * @param maxRounds Maximum number of the agent's turns, for conflicts, failures and comments together. Default: {@code 3}. Optional.
 * @param maxCost Credits that its task, its repairs and their reviews may cost together. Fails with {@code INVALID_MESSAGE} if an agent has no price. Optional.
 * @param maxMinutes Minutes for which the agent may work in each turn, without waits for a person or a usage limit. By default 120 for work that is approved
 * in advance, and otherwise unlimited. Optional.
 * @param reviewer Agent that reads the code that no person has read, which then lands if it finds nothing. By default that of the repository's
 * {@code autoReview}. Without either, the session's own agent reads work that is approved in advance, in a new session. The new code of any
 * other repair then holds the landing. Optional.
 * @param skipReview Only for work that is approved in advance: if true, no reviewer reads it, and it lands with {@code isUnread}. All other checks apply. Optional.
 * @param changesTests Only for work that is approved in advance: existing tests and their settings that it may change or delete. All others have to pass on
 * the new code as they were. It never permits a change of hooks or CI files. Optional.
 * @param permissions Answer to those requests for permission that the session's mode and rules leave open during a task or a repair.
 * <ul>
 * <li>{@code routine}: allows edits of ordinary files in the working tree, the commands of git that only read, and the repository's accepted commands, matched exactly. Anything else waits for a person, including edits of {@code .git}, hooks, agents' settings, and symlinks that lead out. It acts like {@code ask} if the landing's approver may not approve requests, or if an agent without a sandbox gets comments of a pull request.
 * <li>{@code ask}: waits for a person.
 * <li>{@code allow}: allows each request once.
 * <li>{@code reject}: rejects each request.
 * </ul>
 * <p>Default: {@code "routine"}. Optional.
 * @param stopBeforeMerge Only for a pull request: if true, it stays open once its checks have passed.
 * <p>Such a landing does not need {@code credential:manage}.
 * <p>Default: {@code false}. Optional.
 * @param allowNoChecks Only for a pull request: if true, it is merged even if no check appears. That requires a test command. Default: {@code false}. Optional.
 * @param bots Only for a pull request: accounts whose comments the agent gets, in addition to those of people with write access.
 * <p>If the token may not read the access of a commenter, the landing is held once. Optional.
 * @param commitMessage Message of the commits. By default the gateway drafts one without asking the agent, in the style of the repository. Optional.
 * @param title Only for a pull request: its title. By default an open one keeps its texts, and a new one gets those of the commit. Optional.
 * @param body Only for a pull request: its description in Markdown. Without {@code commitMessage}, a new one gets a drafted description by default. Optional.
 * @param skipHooks If true, no hook runs. Optional.
 * @param skipSigning If true, the gateway creates no signature and accepts unsigned commits, although the user's git has {@code commit.gpgSign}. Optional.
 */
public record NewLanding(
    String tree,
    String confirmUnread,
    String task,
    List<String> after,
    String job,
    String way,
    Long maxRounds,
    String maxCost,
    Long maxMinutes,
    String reviewer,
    Boolean skipReview,
    List<String> changesTests,
    String permissions,
    Boolean stopBeforeMerge,
    Boolean allowNoChecks,
    List<String> bots,
    String commitMessage,
    String title,
    String body,
    Boolean skipHooks,
    Boolean skipSigning) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String tree;
    private String confirmUnread;
    private String task;
    private List<String> after;
    private String job;
    private String way;
    private Long maxRounds;
    private String maxCost;
    private Long maxMinutes;
    private String reviewer;
    private Boolean skipReview;
    private List<String> changesTests;
    private String permissions;
    private Boolean stopBeforeMerge;
    private Boolean allowNoChecks;
    private List<String> bots;
    private String commitMessage;
    private String title;
    private String body;
    private Boolean skipHooks;
    private Boolean skipSigning;

    private Builder() {}

    /** Tree of the working files that was reviewed: {@code to} of the changes. By default the present files are approved. Optional. */
    public Builder tree(String value) { this.tree = value; return this; }
    /**
     * Tree of the working files, to confirm that the caller has read what is left of an earlier landing's repair. Without it, such a session
     * fails with {@code CONFLICT} and a detail for {@code /body/confirmUnread}: {@code must be TO to approve the changes since FROM}. A diff or patch of the
     * session between these two trees shows the unread changes. Optional.
     */
    public Builder confirmUnread(String value) { this.confirmUnread = value; return this; }
    /**
     * Prompt for work that is approved in advance. The agent gets it on the newest commit of the base. All changes of the session then count
     * as new code that no person has read. It excludes {@code tree} and {@code confirmUnread}. Optional.
     */
    public Builder task(String value) { this.task = value; return this; }
    /**
     * Sessions whose work has to land first, also in other repositories. A merged pull request counts too. Fails with {@code INVALID_MESSAGE}
     * if the caller cannot read one, or if one waits for this session. Optional.
     */
    public Builder after(List<String> value) { this.after = value; return this; }
    /** Groups it with the other landings of a plan. Three tasks of one job work at a time. By default that of a stopped landing before it. Optional. */
    public Builder job(String value) { this.job = value; return this; }
    /** One of {@code landingWays} of the session's ways to deliver; by default the first. See {@link LandingWay}. Optional. */
    public Builder way(String value) { this.way = value; return this; }
    /** Maximum number of the agent's turns, for conflicts, failures and comments together. Default: {@code 3}. Optional. */
    public Builder maxRounds(long value) { this.maxRounds = value; return this; }
    /** Credits that its task, its repairs and their reviews may cost together. Fails with {@code INVALID_MESSAGE} if an agent has no price. Optional. */
    public Builder maxCost(String value) { this.maxCost = value; return this; }
    /**
     * Minutes for which the agent may work in each turn, without waits for a person or a usage limit. By default 120 for work that is approved
     * in advance, and otherwise unlimited. Optional.
     */
    public Builder maxMinutes(long value) { this.maxMinutes = value; return this; }
    /**
     * Agent that reads the code that no person has read, which then lands if it finds nothing. By default that of the repository's
     * {@code autoReview}. Without either, the session's own agent reads work that is approved in advance, in a new session. The new code of any
     * other repair then holds the landing. Optional.
     */
    public Builder reviewer(String value) { this.reviewer = value; return this; }
    /** Only for work that is approved in advance: if true, no reviewer reads it, and it lands with {@code isUnread}. All other checks apply. Optional. */
    public Builder skipReview(boolean value) { this.skipReview = value; return this; }
    /**
     * Only for work that is approved in advance: existing tests and their settings that it may change or delete. All others have to pass on
     * the new code as they were. It never permits a change of hooks or CI files. Optional.
     */
    public Builder changesTests(List<String> value) { this.changesTests = value; return this; }
    /**
     * Answer to those requests for permission that the session's mode and rules leave open during a task or a repair.
     * <ul>
     * <li>{@code routine}: allows edits of ordinary files in the working tree, the commands of git that only read, and the repository's accepted commands, matched exactly. Anything else waits for a person, including edits of {@code .git}, hooks, agents' settings, and symlinks that lead out. It acts like {@code ask} if the landing's approver may not approve requests, or if an agent without a sandbox gets comments of a pull request.
     * <li>{@code ask}: waits for a person.
     * <li>{@code allow}: allows each request once.
     * <li>{@code reject}: rejects each request.
     * </ul>
     * <p>Default: {@code "routine"}. Optional.
     */
    public Builder permissions(String value) { this.permissions = value; return this; }
    /**
     * Only for a pull request: if true, it stays open once its checks have passed.
     * <p>Such a landing does not need {@code credential:manage}.
     * <p>Default: {@code false}. Optional.
     */
    public Builder stopBeforeMerge(boolean value) { this.stopBeforeMerge = value; return this; }
    /** Only for a pull request: if true, it is merged even if no check appears. That requires a test command. Default: {@code false}. Optional. */
    public Builder allowNoChecks(boolean value) { this.allowNoChecks = value; return this; }
    /**
     * Only for a pull request: accounts whose comments the agent gets, in addition to those of people with write access.
     * <p>If the token may not read the access of a commenter, the landing is held once. Optional.
     */
    public Builder bots(List<String> value) { this.bots = value; return this; }
    /** Message of the commits. By default the gateway drafts one without asking the agent, in the style of the repository. Optional. */
    public Builder commitMessage(String value) { this.commitMessage = value; return this; }
    /** Only for a pull request: its title. By default an open one keeps its texts, and a new one gets those of the commit. Optional. */
    public Builder title(String value) { this.title = value; return this; }
    /** Only for a pull request: its description in Markdown. Without {@code commitMessage}, a new one gets a drafted description by default. Optional. */
    public Builder body(String value) { this.body = value; return this; }
    /** If true, no hook runs. Optional. */
    public Builder skipHooks(boolean value) { this.skipHooks = value; return this; }
    /** If true, the gateway creates no signature and accepts unsigned commits, although the user's git has {@code commit.gpgSign}. Optional. */
    public Builder skipSigning(boolean value) { this.skipSigning = value; return this; }

    public NewLanding build() { return new NewLanding(tree, confirmUnread, task, after, job, way, maxRounds, maxCost, maxMinutes, reviewer, skipReview, changesTests, permissions, stopBeforeMerge, allowNoChecks, bots, commitMessage, title, body, skipHooks, skipSigning); }
  }
}
