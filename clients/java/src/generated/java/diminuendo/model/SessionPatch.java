// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.OrNull;
import java.util.Map;

/**
 * Request body for changing a session. Omitted fields stay unchanged.
 * @param name New name of the session. Optional.
 * @param visibility New audience. Requires {@code session:manage} for a session of another user. People who cannot see the session any longer receive
 * {@code session_deleted}. {@code private} fails with {@code INVALID_STATE} if a shared thread in Slack or Linear shows the session. The attempts of
 * its comparisons change with it. {@code tenant} fails with {@code INVALID_STATE} for an attempt of a private session. See {@link SessionVisibility}. Optional.
 * @param projectId Project that the session belongs to. Null removes the session from its project. Optional.
 * @param metadata Custom data of the client. Replaces the previous data as a whole. Optional.
 */
public record SessionPatch(
    String name,
    String visibility,
    OrNull<String> projectId,
    Map<String, Object> metadata) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private String visibility;
    private OrNull<String> projectId;
    private Map<String, Object> metadata;

    private Builder() {}

    /** New name of the session. Optional. */
    public Builder name(String value) { this.name = value; return this; }
    /**
     * New audience. Requires {@code session:manage} for a session of another user. People who cannot see the session any longer receive
     * {@code session_deleted}. {@code private} fails with {@code INVALID_STATE} if a shared thread in Slack or Linear shows the session. The attempts of
     * its comparisons change with it. {@code tenant} fails with {@code INVALID_STATE} for an attempt of a private session. See {@link SessionVisibility}. Optional.
     */
    public Builder visibility(String value) { this.visibility = value; return this; }
    /** Project that the session belongs to. Null removes the session from its project. Optional. */
    public Builder projectId(String value) { this.projectId = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code projectId}. */
    public Builder projectIdAsNull() { this.projectId = new OrNull<>(null); return this; }
    /** Custom data of the client. Replaces the previous data as a whole. Optional. */
    public Builder metadata(Map<String, Object> value) { this.metadata = value; return this; }

    public SessionPatch build() { return new SessionPatch(name, visibility, projectId, metadata); }
  }
}
