// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A stored secret that cannot be decrypted.
 * @param tenantId Tenant that the secret belongs to.
 * @param subject Path of the resource that the secret belongs to, for example {@code credentials/GITLAB_TOKEN}.
 * @param message Explanation with the ID of the missing key.
 */
public record UnreadableSecret(
    String tenantId,
    String subject,
    String message) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String tenantId;
    private String subject;
    private String message;

    private Builder() {}

    /** Tenant that the secret belongs to. */
    public Builder tenantId(String value) { this.tenantId = value; return this; }
    /** Path of the resource that the secret belongs to, for example {@code credentials/GITLAB_TOKEN}. */
    public Builder subject(String value) { this.subject = value; return this; }
    /** Explanation with the ID of the missing key. */
    public Builder message(String value) { this.message = value; return this; }

    public UnreadableSecret build() { return new UnreadableSecret(tenantId, subject, message); }
  }
}
