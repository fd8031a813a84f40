// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;
import java.util.Objects;

/**
 * Choices for the landings of an automation. Repairs use {@code permissions} of its policy. If that is omitted, they use {@code reject} with a
 * webhook or event trigger, and otherwise {@code routine}. By default, reviews and repairs together have the cost limit of the run. They count
 * towards {@code maxCostPerDay}.
 * <p>All changes of a run count as new code that no person has read, including its own commits. A reviewer reads them in place of the
 * repository's automatic review. With a webhook or event trigger, the reviewer needs a sandbox. Saving fails with {@code INVALID_MESSAGE} if
 * {@code reviewer}, or else the automation's agent, has none. If the reviewer has lost its sandbox since, the work does not land.
 * <p>A merge at a server requires {@code credential:manage}. The gateway checks that when the automation is saved, started, resumed or imported, and
 * checks the creator's permissions again when the landing starts and merges. An imported automation that lands is paused. Repairs also use
 * {@code git} and {@code hosts} of the run.
 * <p>A run succeeds once its landing has started, or if it has changed no files. If the landing cannot start, the run fails and the work stays
 * in its session. That includes a session in which another member has sent a prompt, steered, answered a question or saved a file. Other
 * changes, such as those in a terminal, are not detected. Removing {@code land} also applies to runs that are working.
 * <p>The next run does not wait for the landing. The commit has the name of the automation, unless the agent has committed its work. Webhooks
 * about the landing's pull request, checks and merge do not start the automation again. The gateway can miss one that arrives before the
 * server's response, for example from a merge queue.
 * @param way Way in which a landing reaches its base.
 * <ul>
 * <li>{@code folder}: the gateway merges into the branch of the repository's folder.
 * <li>{@code remote}: it pushes the merge to the branch at the git server.
 * <li>{@code pull_request}: it opens or updates a pull request, and merges that.
 * </ul> See {@link LandingWay}.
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
 * @param stopBeforeMerge Only for a pull request: if true, it stays open once its checks have passed.
 * <p>Such a landing does not need {@code credential:manage}.
 * <p>Default: {@code false}. Optional.
 * @param allowNoChecks Only for a pull request: if true, it is merged even if no check appears. That requires a test command. Default: {@code false}. Optional.
 * @param bots Only for a pull request: accounts whose comments the agent gets, in addition to those of people with write access.
 * <p>If the token may not read the access of a commenter, the landing is held once. Optional.
 */
public record AutomationLanding(
    String way,
    Long maxRounds,
    String maxCost,
    Long maxMinutes,
    String reviewer,
    Boolean skipReview,
    List<String> changesTests,
    Boolean stopBeforeMerge,
    Boolean allowNoChecks,
    List<String> bots) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String way;
    private Long maxRounds;
    private String maxCost;
    private Long maxMinutes;
    private String reviewer;
    private Boolean skipReview;
    private List<String> changesTests;
    private Boolean stopBeforeMerge;
    private Boolean allowNoChecks;
    private List<String> bots;

    private Builder() {}

    /**
     * Way in which a landing reaches its base.
     * <ul>
     * <li>{@code folder}: the gateway merges into the branch of the repository's folder.
     * <li>{@code remote}: it pushes the merge to the branch at the git server.
     * <li>{@code pull_request}: it opens or updates a pull request, and merges that.
     * </ul> See {@link LandingWay}.
     */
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

    public AutomationLanding build() { return new AutomationLanding(Objects.requireNonNull(way, "way is required"), maxRounds, maxCost, maxMinutes, reviewer, skipReview, changesTests, stopBeforeMerge, allowNoChecks, bots); }
  }
}
