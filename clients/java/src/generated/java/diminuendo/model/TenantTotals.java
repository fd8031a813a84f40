// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Numbers about the data of a tenant.
 * @param members Number of members.
 * @param sessions Number of sessions, including archived ones.
 * @param files Number of uploaded files.
 * @param fileBytes Size of the uploaded files in bytes.
 */
public record TenantTotals(
    long members,
    long sessions,
    long files,
    long fileBytes) {}
