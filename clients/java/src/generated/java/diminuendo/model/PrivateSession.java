// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * A private session as administrators see it: without its name and its content.
 * @param id Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param agentType Agent type: the name of an entry in the agent catalogue.
 * @param archived True if the session is archived. It then accepts no turns.
 * @param createdAt Creation time.
 * @param updatedAt Time of the last change to the session or of the last event in its log, whichever is later. A {@code session_state} with
 * {@code deactivating} or {@code inactive}, {@code sandbox.removed}, {@code checkpoint.created}, {@code files_unstored} and {@code files_stored} do not count, so sessions
 * keep their order when the gateway restarts or somebody reads their changes. Archiving by a retention policy does not count either.
 * @param createdBy User who created the session.
 * @param members Users who are invited. Absent if there are none. Optional.
 * @param excludesCreator True for a private attempt that its creator cannot see, because they have lost access to the session {@code attemptOf}; absent otherwise. Optional.
 * @param usage Total usage of a session. Failed turns are not included; {@code GET /api/v1/billing/usage} includes them.
 */
public record PrivateSession(
    String id,
    String agentType,
    boolean archived,
    Instant createdAt,
    Instant updatedAt,
    String createdBy,
    List<String> members,
    Boolean excludesCreator,
    SessionUsage usage) {}
