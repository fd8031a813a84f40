import { cp, mkdir, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import Database from "better-sqlite3";
import { EmailDomains } from "../../server/core/platform/email-domains.ts";
import { GatewayDatabase } from "../../server/core/platform/platform-database.ts";
import { BY_HOST } from "../../server/core/platform/platform-entry.ts";
import { Storage } from "../../server/core/storage/storage.ts";
import { MIGRATIONS } from "../../server/features/migrations.ts";
import { newTenant, writeTenant } from "../../server/features/tenants/tenant-store.ts";

/*
 * Records a database of the platform, which later versions must open. Run it for a release that has a new format:
 *
 * node scripts/compatibility/record-platform.ts platform-2
 */

const [, , name = ""] = process.argv;
if (!/^platform-\d+$/.test(name)) throw new Error("Missing name. Usage: node scripts/compatibility/record-platform.ts platform-2");
const root = await mkdtemp(join(tmpdir(), "platform-"));
const { storage } = await Storage.open({
  root,
  migrations: MIGRATIONS,
  openDatabases: 4,
  onFault: (fault) => process.emitWarning(fault.error.message),
});
const platform = new GatewayDatabase(storage);
await new EmailDomains(platform, Date.now).confirm("main", "acme.example", BY_HOST);
await platform.transact([
  { sql: "INSERT INTO operators (user_id, email, created_at) VALUES ('ada', 'ada@acme.example', 1)", params: [] },
  { sql: "INSERT INTO memberships (user_id, tenant_id) VALUES ('ada', 'main')", params: [] },
  writeTenant({ ...newTenant("globex", 1), name: "Globex", state: "suspended" }),
  writeTenant({ ...newTenant("initech", 1), state: "purged" }),
  { sql: "UPDATE flags SET document = ?, version = 2", params: ['[{"name":"new-editor","percentage":0,"onFor":["main"]}]'] },
]);
await storage.close();
const database = new Database(join(root, "platform.db"));
database.exec("PRAGMA journal_mode = DELETE; VACUUM");
database.close();
const out = fileURLToPath(new URL(`released/${name}`, import.meta.url));
await mkdir(out, { recursive: true });
await cp(join(root, "platform.db"), join(out, "platform.db"));
await rm(root, { recursive: true });
