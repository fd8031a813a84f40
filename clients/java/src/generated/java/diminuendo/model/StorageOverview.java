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
    List<TenantSize> tenants) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private boolean measuring;
    private DiskSpace disk;
    private List<TenantSize> tenants;

    private Builder() {}

    /** Whether sizes are still being measured, and may be missing or old. Repeat the request until it is false. */
    public Builder measuring(boolean value) { this.measuring = value; return this; }
    /** The disk of the workspaces; the fullest one if there are several. Null if the file system has not answered yet. */
    public Builder disk(DiskSpace value) { this.disk = value; return this; }
    /** The tenants that take the most space, largest first. */
    public Builder tenants(List<TenantSize> value) { this.tenants = value; return this; }

    public StorageOverview build() { return new StorageOverview(measuring, disk, tenants); }
  }
}
