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
 * @param excludesCreator True for a private attempt that its creator cannot see, because they have lost access to the session {@code attemptOf}; absent otherwise. Optional.
 * @param usage Total usage of a session. Failed turns are not included; {@code GET /api/v1/billing/usage} includes them.
 * @param cwd Absolute path of the folder on the client's machine for which the session was opened over {@code /acp}. Absent if it was
 * opened for none. Optional.
 * @param inPlace True if the workspace is the folder {@code cwd} itself, which is the project of an editor on the gateway's machine; absent otherwise.
 * Deleting the session leaves that folder as it is. A fork or an import has its own workspace. Optional.
 * @param repository Repository at GitHub that is in the workspace. Absent if the session began without one, or with {@code source}. Optional.
 * @param source Registered repository that is in the workspace. Absent if the session began without one. Optional.
 * @param changes Size of the changes against the merge base, as of the newest checkpoint. Absent if there is none. Optional.
 * @param pullRequest The newest pull request of the session, as the gateway has seen it last. Absent if it has none. Optional.
 * @param isPersonal True once the session has used a personal key or sign-in of its creator; absent before. Requests that direct its agent then fail with
 * {@code FORBIDDEN} for other members, API keys and automations. They can still read, stop, fork, archive and delete it. Optional.
 * @param hasUnstoredFiles True while changes to its files are only on one disk; absent otherwise. See {@code files_unstored}. Lists of sessions may omit it. Optional.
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
    SessionRepository repository,
    SessionSource source,
    ChangeTotals changes,
    SessionPullRequest pullRequest,
    Boolean isPersonal,
    Boolean hasUnstoredFiles,
    FailedTurn failure,
    String reviewState,
    LandingStatus landing) {}
