import { countQuotaItem } from "../../../files/uploads/quota-migration.ts";
import { trigger } from "./registry-triggers.ts";
import { inByteOrder, scopedToTenant, TENANT, tenantView } from "./scopes.ts";

/** Sizes of imported sessions and of the history of rooms, as in version 24 of a registry. With one index, it needs no statistics. */
export const QUOTA_TABLES = inByteOrder(`
  CREATE TABLE registry_quota_items (
    kind text, id text, bytes bigint NOT NULL, ${TENANT},
    PRIMARY KEY (tenant_id, kind, id)
  );
  ${scopedToTenant("quota_items")}
  ALTER TABLE registry_file_totals ADD session_bytes bigint NOT NULL DEFAULT 0, ADD room_bytes bigint NOT NULL DEFAULT 0;
  ${tenantView("file_totals")}
  ${trigger("quota_item_added", "INSERT ON registry_quota_items", "true", countQuotaItem("new"))}
  ${trigger("quota_item_removed", "DELETE ON registry_quota_items", "true", countQuotaItem("old"))}
  ${trigger("counted_session_deleted", "DELETE ON registry_sessions", "true", "DELETE FROM quota_items WHERE kind = 'session' AND id = old.id")}`);
