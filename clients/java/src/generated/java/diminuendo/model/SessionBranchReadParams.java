// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of <code>GET /api/v1/sessions/{sessionId}/branch</code>.
 * @param fetch If true, fetches now, and waits up to 20 seconds. Otherwise a server is asked once a minute, and after a failure once in ten. Default: {@code false}. Optional.
 * @param takeCheckpoint If false, uses the newest checkpoint, and reads no working file. Default: {@code true}. Optional.
 */
public record SessionBranchReadParams(
    Boolean fetch,
    Boolean takeCheckpoint) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Boolean fetch;
    private Boolean takeCheckpoint;

    private Builder() {}

    /** If true, fetches now, and waits up to 20 seconds. Otherwise a server is asked once a minute, and after a failure once in ten. Default: {@code false}. Optional. */
    public Builder fetch(boolean value) { this.fetch = value; return this; }
    /** If false, uses the newest checkpoint, and reads no working file. Default: {@code true}. Optional. */
    public Builder takeCheckpoint(boolean value) { this.takeCheckpoint = value; return this; }

    public SessionBranchReadParams build() { return new SessionBranchReadParams(fetch, takeCheckpoint); }
  }
}
