// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * A private session as administrators see it: without its name and its content.
 * <p>The tenant's setting {@code sessions.defaultVisibility} applies to new sessions that name no {@code visibility}. Over {@code /acp}, a client sets
 * {@code visibility} in the {@code _meta} of {@code session/new}. While the configuration store is unavailable, the value that the gateway read last applies.
 * If it has read none, new sessions are private. These sessions ignore the setting:
 * <ul>
 * <li>Forks and imports of a private session, and imported logs and conversations of other products, are private.
 * <li>A direct message to the bot in Slack is private. Its thread shows nothing while its member lacks {@code session:read}.
 * <li>The session of a thread in Slack or Linear is visible to the tenant if the service confirms that the thread is public, and cannot become private while it does. Otherwise it is private, and each member who writes or clicks in the thread is added to its {@code members}.
 * <li>The session of an agent in a private room is private. If it becomes visible to the tenant, the next turn starts a new session.
 * <li>The session of an automation, or of an agent in a public room, is visible to the tenant. If it becomes private, a running turn publishes no answer or pull request, and the next one starts a new session.
 * </ul>
 * <p>An API key sees what its member sees. Of a private session, webhooks get only {@code session.opened}, and the audit log omits the entries that
 * have names or texts. Runs of automations in it show others only their status and cost. After it is deleted, administrators see its
 * uploaded files under their IDs, so that they can delete them. The audit log has the type, size and hash of every upload.
 * <p>An attempt that was restricted separately gains no readers from its session until it is made visible to the tenant, but still loses them.
 * When the session is deleted, or exported and imported, its attempts become independent sessions with the readers that they had.
 * @param id Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param agentType Agent type: the name of an entry in the agent catalogue.
 * @param archived True if the session is archived. It then accepts no turns.
 * @param createdAt Creation time.
 * @param updatedAt Time of the last change to the session or of the last event in its log, whichever is later. A {@code session_state} with
 * {@code deactivating} or {@code inactive}, {@code sandbox.removed}, {@code checkpoint.created}, {@code files_unstored} and {@code files_stored} do not count, so sessions
 * keep their order when the gateway restarts or somebody reads their changes. Archiving by a retention policy does not count either.
 * @param createdBy User who created the session.
 * @param members Users who are invited. Absent if there are none. Optional.
 * @param excludesCreator True for a private session whose creator sees it only if they are among {@code members}; absent otherwise. They were removed from the tenant,
 * or have lost access to the session {@code attemptOf}. Optional.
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
    SessionUsage usage) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String agentType;
    private boolean archived;
    private Instant createdAt;
    private Instant updatedAt;
    private String createdBy;
    private List<String> members;
    private Boolean excludesCreator;
    private SessionUsage usage;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder id(String value) { this.id = value; return this; }
    /** Agent type: the name of an entry in the agent catalogue. */
    public Builder agentType(String value) { this.agentType = value; return this; }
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
    /** User who created the session. */
    public Builder createdBy(String value) { this.createdBy = value; return this; }
    /** Users who are invited. Absent if there are none. Optional. */
    public Builder members(List<String> value) { this.members = value; return this; }
    /**
     * True for a private session whose creator sees it only if they are among {@code members}; absent otherwise. They were removed from the tenant,
     * or have lost access to the session {@code attemptOf}. Optional.
     */
    public Builder excludesCreator(boolean value) { this.excludesCreator = value; return this; }
    /** Total usage of a session. Failed turns are not included; {@code GET /api/v1/billing/usage} includes them. */
    public Builder usage(SessionUsage value) { this.usage = value; return this; }

    public PrivateSession build() { return new PrivateSession(id, agentType, archived, createdAt, updatedAt, createdBy, members, excludesCreator, usage); }
  }
}
