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
    String message) {}
