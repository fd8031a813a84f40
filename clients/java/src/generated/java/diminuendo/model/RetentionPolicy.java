// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Times after which the gateway archives and deletes unused sessions, once a day. Those of a tenant are its settings
 * {@code retention.archiveAfterDays} and {@code retention.deleteAfterDays}. Unknown fields fail with {@code INVALID_MESSAGE}.
 * <p>Setting a tenant's policy needs {@code config:manage} and {@code session:manage}, and also {@code session:archive} to archive or {@code session:delete} to
 * delete. An import never sets it, and it does not apply while the tenant is suspended or archived.
 * <p>An automation's policy covers the sessions that its runs have created for its present creator, also while it is paused. It applies only
 * while that creator has {@code session:archive} or {@code session:delete_own}, as the policy needs.
 * <p>The audit log shows the actor {@code system}, with the correlation ID {@code retention} or the ID of the automation.
 * @param archiveAfterDays Days without use after which a session is archived. By default never. Optional.
 * @param deleteAfterDays Days without use after which a session is deleted permanently, whether or not it is archived. By default never. Optional.
 */
public record RetentionPolicy(
    Long archiveAfterDays,
    Long deleteAfterDays) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long archiveAfterDays;
    private Long deleteAfterDays;

    private Builder() {}

    /** Days without use after which a session is archived. By default never. Optional. */
    public Builder archiveAfterDays(long value) { this.archiveAfterDays = value; return this; }
    /** Days without use after which a session is deleted permanently, whether or not it is archived. By default never. Optional. */
    public Builder deleteAfterDays(long value) { this.deleteAfterDays = value; return this; }

    public RetentionPolicy build() { return new RetentionPolicy(archiveAfterDays, deleteAfterDays); }
  }
}
