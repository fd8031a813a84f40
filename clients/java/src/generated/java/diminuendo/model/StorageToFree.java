// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * The sessions whose space is to be freed.
 * @param sessionId A session that the caller can see; with {@code session:manage}, any of the tenant. By default, all sessions in the caller's {@code scope}, except
 * those that a client has open. Optional.
 */
public record StorageToFree(
    String sessionId) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;

    private Builder() {}

    /**
     * A session that the caller can see; with {@code session:manage}, any of the tenant. By default, all sessions in the caller's {@code scope}, except
     * those that a client has open. Optional.
     */
    public Builder sessionId(String value) { this.sessionId = value; return this; }

    public StorageToFree build() { return new StorageToFree(sessionId); }
  }
}
