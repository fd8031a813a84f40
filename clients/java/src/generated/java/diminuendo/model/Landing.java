// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * Approved work on its way into the base.
 * @param id ID of a landing, assigned by the gateway.
 * @param state State of a landing. The last three are final.
 * <ul>
 * <li>{@code queued}: it waits for other landings of the same repository and base.
 * <li>{@code waiting}: something other than the work prevents it, such as an earlier task or a base whose tests fail. It continues by itself.
 * <li>{@code working}: the session's agent does its task.
 * <li>{@code testing}: the gateway merges the work with the base, runs the fix command if necessary, and tests the result, alone or together with other landings.
 * <li>{@code reviewing}: it waits for a review of its session, or its reviewer reads new code. It does not block other landings meanwhile.
 * <li>{@code repairing}: the session's agent resolves conflicts, or works on failures and comments.
 * <li>{@code checking}: the work is being pushed, or its pull request waits for checks and reviews.
 * <li>{@code merging}: the gateway writes the base, or the server's merge queue has the pull request.
 * <li>{@code held}: a person has to approve or stop it.
 * <li>{@code landed}: the base has the work.
 * <li>{@code ready}: the checks of the pull request have passed, and {@code stopBeforeMerge} leaves it open.
 * <li>{@code stopped}: it has ended without a merge.
 * </ul> See {@link LandingState}.
 * @param reason Present while it is held or waiting. See {@link HoldReason}. Optional.
 * @param message Explanation for people: why it waits, repairs, is held or has stopped. After the merge, a warning. It can quote the agent, so show it as plain text. Optional.
 * @param round Number of the repairs that have begun since the last approval, without those that only an overtaking landing has made necessary.
 * @param maxRounds Maximum of {@code round}.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param repositoryId ID of a registered repository, assigned by the gateway.
 * @param subject First line of the message of its commits. Until its task is done, that is by default the name of the session.
 * @param task Prompt of its task. Lists of landings omit it. Optional.
 * @param job Name that groups the landings of one plan: one line, without spaces at its ends. Optional.
 * @param after Sessions whose work has to land first. It omits one that not all readers of this session may read. Optional.
 * @param waitsFor The earlier session that {@code message} names as the cause of a wait or a hold. It can be a predecessor of one in {@code after}. Optional.
 * @param changesTests Tests and their settings that the work may change. Optional.
 * @param isTaskDue True while the agent has not completed its task. Approving the held landing then approves no files, and lets the agent work. Optional.
 * @param isApprovedInAdvance True if the work is approved in advance, and no person has approved its files since. Optional.
 * @param isUnread True if it goes without a reviewer, so that neither a person nor an agent reads its code. Optional.
 * @param newTests Present once the tests that work approved in advance adds or changes have run without its other changes. Optional.
 * @param way Way in which a landing reaches its base.
 * <ul>
 * <li>{@code folder}: the gateway merges into the branch of the repository's folder.
 * <li>{@code remote}: it pushes the merge to the branch at the git server.
 * <li>{@code pull_request}: it opens or updates a pull request, and merges that.
 * </ul> See {@link LandingWay}.
 * @param base Branch that gets the work.
 * @param approvedCheckpoint Checkpoint of the last approval. Until the merge, the scope {@code since} of the session's changes shows what has changed since. With
 * {@code isApprovedInAdvance}, no person has read these files either, so show all changes of the session.
 * @param commit Commit of the base that has the tested files. Present once it has landed, unless others have merged the work. Optional.
 * @param repaired Present if it has landed with repairs since the last approval: the trees without and with them, for a diff or patch of the session. Optional.
 * @param unread Present while its task or its repairs have new code that nobody has read. A diff or patch of the session between the two trees shows only that. Optional.
 * @param findings The findings of the session's reviews that concern it, without dismissed ones. Absent if there are none. Optional.
 * @param discardId The discard by which a stop or a rejection has last undone a repair. Undoing that discard restores the repair. Optional.
 * @param reviewer Agent that reads the new code of its task and its repairs. Absent if a person has to, or with {@code isUnread}. Optional.
 * @param lacksFixCommand True if it is held for conflicts or new code that a {@code fixCommand} could probably have handled, and the repository had none. Optional.
 * @param continuesOnRetry True if a retry lets it continue at once: it has {@code retryAt}, or is held as {@code blocked}, {@code setup_failed} or {@code not_run}. Optional.
 * @param needsPerson True if it is not held, but cannot continue without a person. Its agent or reviewer waits for an answer, its pull request for a review,
 * or an earlier task is held or not landing. {@code message} has the reason. Optional.
 * @param queue Present in reads and lists while it is queued, or has its turn to be tested and merged. Optional.
 * @param retryAt Present while it is waiting, except for other tasks: the time at which the gateway tries again, unless the cause ends earlier. Optional.
 * @param pullRequestUrl Page of its pull request. Optional.
 * @param repairs Number of all its repairs.
 * @param usage Tokens and cost of its task, its repairs and their reviews. Absent if the agents have reported none. Optional.
 * @param steps Its last 100 steps, oldest first.
 * @param approvedBy User who has last approved it or rejected its repair, and for whom the gateway merges.
 * @param createdAt Time of the first approval.
 * @param updatedAt Time of the last change.
 */
public record Landing(
    String id,
    String state,
    String reason,
    String message,
    long round,
    long maxRounds,
    String sessionId,
    String repositoryId,
    String subject,
    String task,
    String job,
    List<String> after,
    String waitsFor,
    List<String> changesTests,
    Boolean isTaskDue,
    Boolean isApprovedInAdvance,
    Boolean isUnread,
    LandingNewTests newTests,
    String way,
    String base,
    String approvedCheckpoint,
    String commit,
    LandingRepaired repaired,
    LandingUnread unread,
    List<LandingFinding> findings,
    String discardId,
    String reviewer,
    Boolean lacksFixCommand,
    Boolean continuesOnRetry,
    Boolean needsPerson,
    LandingQueue queue,
    Instant retryAt,
    String pullRequestUrl,
    long repairs,
    TurnUsage usage,
    List<LandingStep> steps,
    String approvedBy,
    Instant createdAt,
    Instant updatedAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String state;
    private String reason;
    private String message;
    private long round;
    private long maxRounds;
    private String sessionId;
    private String repositoryId;
    private String subject;
    private String task;
    private String job;
    private List<String> after;
    private String waitsFor;
    private List<String> changesTests;
    private Boolean isTaskDue;
    private Boolean isApprovedInAdvance;
    private Boolean isUnread;
    private LandingNewTests newTests;
    private String way;
    private String base;
    private String approvedCheckpoint;
    private String commit;
    private LandingRepaired repaired;
    private LandingUnread unread;
    private List<LandingFinding> findings;
    private String discardId;
    private String reviewer;
    private Boolean lacksFixCommand;
    private Boolean continuesOnRetry;
    private Boolean needsPerson;
    private LandingQueue queue;
    private Instant retryAt;
    private String pullRequestUrl;
    private long repairs;
    private TurnUsage usage;
    private List<LandingStep> steps;
    private String approvedBy;
    private Instant createdAt;
    private Instant updatedAt;

    private Builder() {}

    /** ID of a landing, assigned by the gateway. */
    public Builder id(String value) { this.id = value; return this; }
    /**
     * State of a landing. The last three are final.
     * <ul>
     * <li>{@code queued}: it waits for other landings of the same repository and base.
     * <li>{@code waiting}: something other than the work prevents it, such as an earlier task or a base whose tests fail. It continues by itself.
     * <li>{@code working}: the session's agent does its task.
     * <li>{@code testing}: the gateway merges the work with the base, runs the fix command if necessary, and tests the result, alone or together with other landings.
     * <li>{@code reviewing}: it waits for a review of its session, or its reviewer reads new code. It does not block other landings meanwhile.
     * <li>{@code repairing}: the session's agent resolves conflicts, or works on failures and comments.
     * <li>{@code checking}: the work is being pushed, or its pull request waits for checks and reviews.
     * <li>{@code merging}: the gateway writes the base, or the server's merge queue has the pull request.
     * <li>{@code held}: a person has to approve or stop it.
     * <li>{@code landed}: the base has the work.
     * <li>{@code ready}: the checks of the pull request have passed, and {@code stopBeforeMerge} leaves it open.
     * <li>{@code stopped}: it has ended without a merge.
     * </ul> See {@link LandingState}.
     */
    public Builder state(String value) { this.state = value; return this; }
    /** Present while it is held or waiting. See {@link HoldReason}. Optional. */
    public Builder reason(String value) { this.reason = value; return this; }
    /** Explanation for people: why it waits, repairs, is held or has stopped. After the merge, a warning. It can quote the agent, so show it as plain text. Optional. */
    public Builder message(String value) { this.message = value; return this; }
    /** Number of the repairs that have begun since the last approval, without those that only an overtaking landing has made necessary. */
    public Builder round(long value) { this.round = value; return this; }
    /** Maximum of {@code round}. */
    public Builder maxRounds(long value) { this.maxRounds = value; return this; }
    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** ID of a registered repository, assigned by the gateway. */
    public Builder repositoryId(String value) { this.repositoryId = value; return this; }
    /** First line of the message of its commits. Until its task is done, that is by default the name of the session. */
    public Builder subject(String value) { this.subject = value; return this; }
    /** Prompt of its task. Lists of landings omit it. Optional. */
    public Builder task(String value) { this.task = value; return this; }
    /** Name that groups the landings of one plan: one line, without spaces at its ends. Optional. */
    public Builder job(String value) { this.job = value; return this; }
    /** Sessions whose work has to land first. It omits one that not all readers of this session may read. Optional. */
    public Builder after(List<String> value) { this.after = value; return this; }
    /** The earlier session that {@code message} names as the cause of a wait or a hold. It can be a predecessor of one in {@code after}. Optional. */
    public Builder waitsFor(String value) { this.waitsFor = value; return this; }
    /** Tests and their settings that the work may change. Optional. */
    public Builder changesTests(List<String> value) { this.changesTests = value; return this; }
    /** True while the agent has not completed its task. Approving the held landing then approves no files, and lets the agent work. Optional. */
    public Builder isTaskDue(boolean value) { this.isTaskDue = value; return this; }
    /** True if the work is approved in advance, and no person has approved its files since. Optional. */
    public Builder isApprovedInAdvance(boolean value) { this.isApprovedInAdvance = value; return this; }
    /** True if it goes without a reviewer, so that neither a person nor an agent reads its code. Optional. */
    public Builder isUnread(boolean value) { this.isUnread = value; return this; }
    /** Present once the tests that work approved in advance adds or changes have run without its other changes. Optional. */
    public Builder newTests(LandingNewTests value) { this.newTests = value; return this; }
    /**
     * Way in which a landing reaches its base.
     * <ul>
     * <li>{@code folder}: the gateway merges into the branch of the repository's folder.
     * <li>{@code remote}: it pushes the merge to the branch at the git server.
     * <li>{@code pull_request}: it opens or updates a pull request, and merges that.
     * </ul> See {@link LandingWay}.
     */
    public Builder way(String value) { this.way = value; return this; }
    /** Branch that gets the work. */
    public Builder base(String value) { this.base = value; return this; }
    /**
     * Checkpoint of the last approval. Until the merge, the scope {@code since} of the session's changes shows what has changed since. With
     * {@code isApprovedInAdvance}, no person has read these files either, so show all changes of the session.
     */
    public Builder approvedCheckpoint(String value) { this.approvedCheckpoint = value; return this; }
    /** Commit of the base that has the tested files. Present once it has landed, unless others have merged the work. Optional. */
    public Builder commit(String value) { this.commit = value; return this; }
    /** Present if it has landed with repairs since the last approval: the trees without and with them, for a diff or patch of the session. Optional. */
    public Builder repaired(LandingRepaired value) { this.repaired = value; return this; }
    /** Present while its task or its repairs have new code that nobody has read. A diff or patch of the session between the two trees shows only that. Optional. */
    public Builder unread(LandingUnread value) { this.unread = value; return this; }
    /** The findings of the session's reviews that concern it, without dismissed ones. Absent if there are none. Optional. */
    public Builder findings(List<LandingFinding> value) { this.findings = value; return this; }
    /** The discard by which a stop or a rejection has last undone a repair. Undoing that discard restores the repair. Optional. */
    public Builder discardId(String value) { this.discardId = value; return this; }
    /** Agent that reads the new code of its task and its repairs. Absent if a person has to, or with {@code isUnread}. Optional. */
    public Builder reviewer(String value) { this.reviewer = value; return this; }
    /** True if it is held for conflicts or new code that a {@code fixCommand} could probably have handled, and the repository had none. Optional. */
    public Builder lacksFixCommand(boolean value) { this.lacksFixCommand = value; return this; }
    /** True if a retry lets it continue at once: it has {@code retryAt}, or is held as {@code blocked}, {@code setup_failed} or {@code not_run}. Optional. */
    public Builder continuesOnRetry(boolean value) { this.continuesOnRetry = value; return this; }
    /**
     * True if it is not held, but cannot continue without a person. Its agent or reviewer waits for an answer, its pull request for a review,
     * or an earlier task is held or not landing. {@code message} has the reason. Optional.
     */
    public Builder needsPerson(boolean value) { this.needsPerson = value; return this; }
    /** Present in reads and lists while it is queued, or has its turn to be tested and merged. Optional. */
    public Builder queue(LandingQueue value) { this.queue = value; return this; }
    /** Present while it is waiting, except for other tasks: the time at which the gateway tries again, unless the cause ends earlier. Optional. */
    public Builder retryAt(Instant value) { this.retryAt = value; return this; }
    /** Page of its pull request. Optional. */
    public Builder pullRequestUrl(String value) { this.pullRequestUrl = value; return this; }
    /** Number of all its repairs. */
    public Builder repairs(long value) { this.repairs = value; return this; }
    /** Tokens and cost of its task, its repairs and their reviews. Absent if the agents have reported none. Optional. */
    public Builder usage(TurnUsage value) { this.usage = value; return this; }
    /** Its last 100 steps, oldest first. */
    public Builder steps(List<LandingStep> value) { this.steps = value; return this; }
    /** User who has last approved it or rejected its repair, and for whom the gateway merges. */
    public Builder approvedBy(String value) { this.approvedBy = value; return this; }
    /** Time of the first approval. */
    public Builder createdAt(Instant value) { this.createdAt = value; return this; }
    /** Time of the last change. */
    public Builder updatedAt(Instant value) { this.updatedAt = value; return this; }

    public Landing build() { return new Landing(id, state, reason, message, round, maxRounds, sessionId, repositoryId, subject, task, job, after, waitsFor, changesTests, isTaskDue, isApprovedInAdvance, isUnread, newTests, way, base, approvedCheckpoint, commit, repaired, unread, findings, discardId, reviewer, lacksFixCommand, continuesOnRetry, needsPerson, queue, retryAt, pullRequestUrl, repairs, usage, steps, approvedBy, createdAt, updatedAt); }
  }
}
