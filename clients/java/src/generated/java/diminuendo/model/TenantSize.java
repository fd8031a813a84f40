// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * The disk space of a tenant.
 * @param id Tenant ID: the claim {@code tenant_id} of the access token. It is also the name of a folder on disk, so a token with any other
 * characters fails with {@code AUTH_FAILED}.
 * @param totalBytes Size of its sessions and its other data.
 */
public record TenantSize(
    String id,
    long totalBytes) {}
