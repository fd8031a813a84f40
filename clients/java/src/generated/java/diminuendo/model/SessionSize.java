// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;

/**
 * The disk space of a session.
 * @param id Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param archived True if the session is archived. It then accepts no turns.
 * @param updatedAt Time of the last change to the session or of the last event in its log, whichever is later. A {@code session_state} with
 * {@code deactivating} or {@code inactive}, {@code sandbox.removed}, {@code checkpoint.created}, {@code files_unstored} and {@code files_stored} do not count, so sessions
 * keep their order when the gateway restarts or somebody reads their changes. Archiving by a retention policy does not count either.
 * @param createdBy User who created the session.
 * @param name Null for a private session that the caller cannot see.
 * @param totalBytes Size of its workspace and its history.
 * @param state Whether the space of a workspace can be freed, or why not. See {@link WorkspaceState}.
 */
public record SessionSize(
    String id,
    boolean archived,
    Instant updatedAt,
    String createdBy,
    @JsonInclude String name,
    long totalBytes,
    String state) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private boolean archived;
    private Instant updatedAt;
    private String createdBy;
    private String name;
    private long totalBytes;
    private String state;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder id(String value) { this.id = value; return this; }
    /** True if the session is archived. It then accepts no turns. */
    public Builder archived(boolean value) { this.archived = value; return this; }
    /**
     * Time of the last change to the session or of the last event in its log, whichever is later. A {@code session_state} with
     * {@code deactivating} or {@code inactive}, {@code sandbox.removed}, {@code checkpoint.created}, {@code files_unstored} and {@code files_stored} do not count, so sessions
     * keep their order when the gateway restarts or somebody reads their changes. Archiving by a retention policy does not count either.
     */
    public Builder updatedAt(Instant value) { this.updatedAt = value; return this; }
    /** User who created the session. */
    public Builder createdBy(String value) { this.createdBy = value; return this; }
    /** Null for a private session that the caller cannot see. */
    public Builder name(String value) { this.name = value; return this; }
    /** Size of its workspace and its history. */
    public Builder totalBytes(long value) { this.totalBytes = value; return this; }
    /** Whether the space of a workspace can be freed, or why not. See {@link WorkspaceState}. */
    public Builder state(String value) { this.state = value; return this; }

    public SessionSize build() { return new SessionSize(id, archived, updatedAt, createdBy, name, totalBytes, state); }
  }
}
