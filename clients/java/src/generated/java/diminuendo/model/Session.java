// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * A conversation with one agent in one workspace.
 * @param id Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param name Display name of the session.
 * @param agentType Agent type: the name of an entry in the agent catalogue.
 * @param status Status of a session. Each change is reported by one {@code session_state} event. See {@link SessionStatus}.
 * @param projectId Project that the session belongs to; null if it belongs to none.
 * @param metadata Custom data of the client. The gateway only stores it.
 * @param instructions Instructions that the session was created with. Absent if it has none. Optional.
 * @param restrictions Limits that an automation has set for the session. Absent if it has none. Optional.
 * @param archived True if the session is archived. It then accepts no turns.
 * @param createdAt Creation time.
 * @param updatedAt Time of the last change to the session or of the last event in its log, whichever is later. A {@code session_state} with
 * {@code deactivating} or {@code inactive}, {@code sandbox.removed}, {@code checkpoint.created}, {@code files_unstored} and {@code files_stored} do not count, so sessions
 * keep their order when the gateway restarts or somebody reads their changes. Archiving by a retention policy does not count either.
 * @param lastSeq {@code seq} of the newest event of the log; 0 if the log is empty.
 * @param createdBy User who created the session.
 * @param visibility Audience of the session. Absent if it is {@code tenant}. See {@link SessionVisibility}. Optional.
 * @param members Users who are invited. Absent if there are none. Optional.
 * @param attemptOf Session whose comparison or review has created this one; absent for other sessions. As long as that session exists, an attempt has
 * its audience, or a part of it if the attempt was restricted separately. Optional.
 * @param excludesCreator True for a private session whose creator sees it only if they are among {@code members}; absent otherwise. They were removed from the tenant,
 * or have lost access to the session {@code attemptOf}. Optional.
 * @param usage Total usage of a session. Failed turns are not included; {@code GET /api/v1/billing/usage} includes them.
 * @param cwd Absolute path of the folder on the client's machine for which the session was opened over {@code /acp}. Absent if it was
 * opened for none. Optional.
 * @param inPlace True if the workspace is the folder {@code cwd} itself, which is the project of an editor on the gateway's machine; absent otherwise.
 * Deleting the session leaves that folder as it is. A fork or an import has its own workspace. Optional.
 * @param missingFolders Ignored folders of the original session that its fork lacks, wholly or in part, at most {@code rewindPreviewPaths}. Only the response to a
 * fork has this field, and only if there are any. Optional.
 * @param source Registered repository that is in the workspace. Absent if the session began without one. Optional.
 * @param changes Size of the changes against the merge base, as of the newest checkpoint. Absent if there is none. Optional.
 * @param pullRequest The newest pull request of the session, as the gateway has seen it last. Absent if it has none. Optional.
 * @param isPersonal True once the session has used a personal key or sign-in of its creator; absent before. Requests that direct its agent then fail with
 * {@code FORBIDDEN} for other members, API keys and automations. They can still read, stop, fork, archive and delete it. Optional.
 * @param hasUnstoredFiles True while changes to its files are only on one disk; absent otherwise. See {@code files_unstored}. Lists of sessions may omit it. Optional.
 * @param isInTerminal True while its agent is open in a terminal; absent otherwise. It then accepts no turns. Optional.
 * @param failure Failure of the latest turn, until the next one starts or the session is rewound; absent otherwise. It outlasts restarts of the gateway.
 * A fork or an import begins without one. Optional.
 * @param reviewState State of the review that is running for the session. Absent if none is running. See {@link ReviewState}. Optional.
 * @param landing The latest landing of the session. Absent if it has none. Optional.
 */
public record Session(
    String id,
    String name,
    String agentType,
    String status,
    @JsonInclude String projectId,
    Map<String, Object> metadata,
    String instructions,
    SessionRestrictions restrictions,
    boolean archived,
    Instant createdAt,
    Instant updatedAt,
    long lastSeq,
    String createdBy,
    String visibility,
    List<String> members,
    String attemptOf,
    Boolean excludesCreator,
    SessionUsage usage,
    String cwd,
    Boolean inPlace,
    List<String> missingFolders,
    SessionSource source,
    ChangeTotals changes,
    SessionPullRequest pullRequest,
    Boolean isPersonal,
    Boolean hasUnstoredFiles,
    Boolean isInTerminal,
    FailedTurn failure,
    String reviewState,
    LandingStatus landing) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String name;
    private String agentType;
    private String status;
    private String projectId;
    private Map<String, Object> metadata;
    private String instructions;
    private SessionRestrictions restrictions;
    private boolean archived;
    private Instant createdAt;
    private Instant updatedAt;
    private long lastSeq;
    private String createdBy;
    private String visibility;
    private List<String> members;
    private String attemptOf;
    private Boolean excludesCreator;
    private SessionUsage usage;
    private String cwd;
    private Boolean inPlace;
    private List<String> missingFolders;
    private SessionSource source;
    private ChangeTotals changes;
    private SessionPullRequest pullRequest;
    private Boolean isPersonal;
    private Boolean hasUnstoredFiles;
    private Boolean isInTerminal;
    private FailedTurn failure;
    private String reviewState;
    private LandingStatus landing;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder id(String value) { this.id = value; return this; }
    /** Display name of the session. */
    public Builder name(String value) { this.name = value; return this; }
    /** Agent type: the name of an entry in the agent catalogue. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** Status of a session. Each change is reported by one {@code session_state} event. See {@link SessionStatus}. */
    public Builder status(String value) { this.status = value; return this; }
    /** Project that the session belongs to; null if it belongs to none. */
    public Builder projectId(String value) { this.projectId = value; return this; }
    /** Custom data of the client. The gateway only stores it. */
    public Builder metadata(Map<String, Object> value) { this.metadata = value; return this; }
    /** Instructions that the session was created with. Absent if it has none. Optional. */
    public Builder instructions(String value) { this.instructions = value; return this; }
    /** Limits that an automation has set for the session. Absent if it has none. Optional. */
    public Builder restrictions(SessionRestrictions value) { this.restrictions = value; return this; }
    /** True if the session is archived. It then accepts no turns. */
    public Builder archived(boolean value) { this.archived = value; return this; }
    /** Creation time. */
    public Builder createdAt(Instant value) { this.createdAt = value; return this; }
    /**
     * Time of the last change to the session or of the last event in its log, whichever is later. A {@code session_state} with
     * {@code deactivating} or {@code inactive}, {@code sandbox.removed}, {@code checkpoint.created}, {@code files_unstored} and {@code files_stored} do not count, so sessions
     * keep their order when the gateway restarts or somebody reads their changes. Archiving by a retention policy does not count either.
     */
    public Builder updatedAt(Instant value) { this.updatedAt = value; return this; }
    /** {@code seq} of the newest event of the log; 0 if the log is empty. */
    public Builder lastSeq(long value) { this.lastSeq = value; return this; }
    /** User who created the session. */
    public Builder createdBy(String value) { this.createdBy = value; return this; }
    /** Audience of the session. Absent if it is {@code tenant}. See {@link SessionVisibility}. Optional. */
    public Builder visibility(String value) { this.visibility = value; return this; }
    /** Users who are invited. Absent if there are none. Optional. */
    public Builder members(List<String> value) { this.members = value; return this; }
    /**
     * Session whose comparison or review has created this one; absent for other sessions. As long as that session exists, an attempt has
     * its audience, or a part of it if the attempt was restricted separately. Optional.
     */
    public Builder attemptOf(String value) { this.attemptOf = value; return this; }
    /**
     * True for a private session whose creator sees it only if they are among {@code members}; absent otherwise. They were removed from the tenant,
     * or have lost access to the session {@code attemptOf}. Optional.
     */
    public Builder excludesCreator(boolean value) { this.excludesCreator = value; return this; }
    /** Total usage of a session. Failed turns are not included; {@code GET /api/v1/billing/usage} includes them. */
    public Builder usage(SessionUsage value) { this.usage = value; return this; }
    /**
     * Absolute path of the folder on the client's machine for which the session was opened over {@code /acp}. Absent if it was
     * opened for none. Optional.
     */
    public Builder cwd(String value) { this.cwd = value; return this; }
    /**
     * True if the workspace is the folder {@code cwd} itself, which is the project of an editor on the gateway's machine; absent otherwise.
     * Deleting the session leaves that folder as it is. A fork or an import has its own workspace. Optional.
     */
    public Builder inPlace(boolean value) { this.inPlace = value; return this; }
    /**
     * Ignored folders of the original session that its fork lacks, wholly or in part, at most {@code rewindPreviewPaths}. Only the response to a
     * fork has this field, and only if there are any. Optional.
     */
    public Builder missingFolders(List<String> value) { this.missingFolders = value; return this; }
    /** Registered repository that is in the workspace. Absent if the session began without one. Optional. */
    public Builder source(SessionSource value) { this.source = value; return this; }
    /** Size of the changes against the merge base, as of the newest checkpoint. Absent if there is none. Optional. */
    public Builder changes(ChangeTotals value) { this.changes = value; return this; }
    /** The newest pull request of the session, as the gateway has seen it last. Absent if it has none. Optional. */
    public Builder pullRequest(SessionPullRequest value) { this.pullRequest = value; return this; }
    /**
     * True once the session has used a personal key or sign-in of its creator; absent before. Requests that direct its agent then fail with
     * {@code FORBIDDEN} for other members, API keys and automations. They can still read, stop, fork, archive and delete it. Optional.
     */
    public Builder isPersonal(boolean value) { this.isPersonal = value; return this; }
    /** True while changes to its files are only on one disk; absent otherwise. See {@code files_unstored}. Lists of sessions may omit it. Optional. */
    public Builder hasUnstoredFiles(boolean value) { this.hasUnstoredFiles = value; return this; }
    /** True while its agent is open in a terminal; absent otherwise. It then accepts no turns. Optional. */
    public Builder isInTerminal(boolean value) { this.isInTerminal = value; return this; }
    /**
     * Failure of the latest turn, until the next one starts or the session is rewound; absent otherwise. It outlasts restarts of the gateway.
     * A fork or an import begins without one. Optional.
     */
    public Builder failure(FailedTurn value) { this.failure = value; return this; }
    /** State of the review that is running for the session. Absent if none is running. See {@link ReviewState}. Optional. */
    public Builder reviewState(String value) { this.reviewState = value; return this; }
    /** The latest landing of the session. Absent if it has none. Optional. */
    public Builder landing(LandingStatus value) { this.landing = value; return this; }

    public Session build() { return new Session(id, name, agentType, status, projectId, metadata, instructions, restrictions, archived, createdAt, updatedAt, lastSeq, createdBy, visibility, members, attemptOf, excludesCreator, usage, cwd, inPlace, missingFolders, source, changes, pullRequest, isPersonal, hasUnstoredFiles, isInTerminal, failure, reviewState, landing); }
  }
}
