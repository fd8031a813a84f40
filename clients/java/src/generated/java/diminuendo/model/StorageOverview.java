// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * The disk space of all tenants.
 * @param measuring Whether sizes are still being measured, and may be missing or old. Repeat the request until it is false.
 * @param disk The disk of the workspaces; the fullest one if there are several. Null if the file system has not answered yet.
 * @param tenants The tenants that take the most space, largest first.
 */
public record StorageOverview(
    boolean measuring,
    @JsonInclude DiskSpace disk,
    List<TenantSize> tenants) {}
