// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Request body for starting a landing.
 * @param tree Tree of the working files that was reviewed: {@code to} of the changes. By default the present files are approved. Optional.
 * @param confirmUnread Tree of the working files, to confirm that the caller has read what is left of an earlier landing's repair. Without it, such a session
 * fails with {@code CONFLICT} and a detail for {@code /body/confirmUnread}: {@code must be TO to approve the changes since FROM}. A diff or patch of the
 * session between these two trees shows the unread changes. Optional.
 * @param way One of {@code landingWays} of the session's ways to deliver; by default the first. See {@link LandingWay}. Optional.
 * @param maxRounds Maximum number of the agent's turns, for conflicts, failures and comments together. Default: {@code 3}. Optional.
 * @param maxCost Credits that these turns may cost together. Fails with {@code INVALID_MESSAGE} if the agent has no price. Optional.
 * @param permissions Answer to those requests for permission that the session's mode and rules leave open during a repair.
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
 * @param reviewer Agent that reads the new code of repairs, which then lands if it finds nothing. Its cost counts towards {@code maxCost}. By default that of the
 * repository's {@code autoReview}. Without either, new code holds the landing. Optional.
 * @param commitMessage Message of the commits. By default the gateway drafts one without asking the agent, in the style of the repository. Optional.
 * @param title Only for a pull request: its title. By default an open one keeps its texts, and a new one gets those of the commit. Optional.
 * @param body Only for a pull request: its description in Markdown. Without {@code commitMessage}, a new one gets a drafted description by default. Optional.
 * @param skipHooks If true, no hook runs. Optional.
 * @param skipSigning If true, the gateway creates no signature and accepts unsigned commits, although the user's git has {@code commit.gpgSign}. Optional.
 */
public record NewLanding(
    String tree,
    String confirmUnread,
    String way,
    Long maxRounds,
    String maxCost,
    String permissions,
    Boolean stopBeforeMerge,
    Boolean allowNoChecks,
    List<String> bots,
    String reviewer,
    String commitMessage,
    String title,
    String body,
    Boolean skipHooks,
    Boolean skipSigning) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String tree;
    private String confirmUnread;
    private String way;
    private Long maxRounds;
    private String maxCost;
    private String permissions;
    private Boolean stopBeforeMerge;
    private Boolean allowNoChecks;
    private List<String> bots;
    private String reviewer;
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
    /** One of {@code landingWays} of the session's ways to deliver; by default the first. See {@link LandingWay}. Optional. */
    public Builder way(String value) { this.way = value; return this; }
    /** Maximum number of the agent's turns, for conflicts, failures and comments together. Default: {@code 3}. Optional. */
    public Builder maxRounds(long value) { this.maxRounds = value; return this; }
    /** Credits that these turns may cost together. Fails with {@code INVALID_MESSAGE} if the agent has no price. Optional. */
    public Builder maxCost(String value) { this.maxCost = value; return this; }
    /**
     * Answer to those requests for permission that the session's mode and rules leave open during a repair.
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
    /**
     * Agent that reads the new code of repairs, which then lands if it finds nothing. Its cost counts towards {@code maxCost}. By default that of the
     * repository's {@code autoReview}. Without either, new code holds the landing. Optional.
     */
    public Builder reviewer(String value) { this.reviewer = value; return this; }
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

    public NewLanding build() { return new NewLanding(tree, confirmUnread, way, maxRounds, maxCost, permissions, stopBeforeMerge, allowNoChecks, bots, reviewer, commitMessage, title, body, skipHooks, skipSigning); }
  }
}
