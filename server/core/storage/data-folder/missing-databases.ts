import { existsSync } from "node:fs";
import { join } from "node:path";
import { namesIn } from "../../util/files.ts";
import { ACCOUNT_SECRETS } from "./folder-rules.ts";
import type { Layout } from "./layout.ts";

/** Returns the databases of a data folder that are missing although files exist that only their use creates. The paths are relative. */
export async function missingDatabases({ root, tenants }: Layout): Promise<string[]> {
  const databases = [
    { path: "identity/identity.db", traces: [ACCOUNT_SECRETS] },
    { path: "concordance", traces: ["concordance-keys.json"] },
    ...(await namesIn(tenants)).map((tenantId) => ({
      path: `tenants/${tenantId}/registry.db`,
      traces: ["search.db", "rooms.db", "objects", "mirrors"].map((name) => `tenants/${tenantId}/${name}`),
    })),
  ];
  const exists = (path: string): boolean => existsSync(join(root, path));
  return databases.filter(({ path, traces }) => !exists(path) && traces.some(exists)).map(({ path }) => path);
}
