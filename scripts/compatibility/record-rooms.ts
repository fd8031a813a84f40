import { cp, mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import Database from "better-sqlite3";
import { startGateway } from "./gateway.ts";

/*
 * Records a database of rooms, which later versions must open. Run it for a release that has a new format:
 *
 * node scripts/compatibility/record-rooms.ts rooms-2
 */

const [, , name = ""] = process.argv;
if (!/^rooms-\d+$/.test(name)) throw new Error("Missing name. Usage: node scripts/compatibility/record-rooms.ts rooms-2");
const out = fileURLToPath(new URL(`released/${name}`, import.meta.url));
const rooms = { chat: { name: "Chat", events: [{ name: "message", history: { enabled: true, limit: 10 } }] } };
await mkdir(out, { recursive: true });
await writeFile(join(out, "rooms.json"), `${JSON.stringify(rooms, null, 2)}\n`);
const root = await mkdtemp(join(tmpdir(), "rooms-"));
const gateway = await startGateway(root, { ROOMS_FILE: join(out, "rooms.json") });
for (const [roomId, data] of [
  ["chat", "one"],
  ["inbox:dev-user-001", "direct"],
  ["chat", "two"],
]) {
  const request = { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify({ event: "message", data }) };
  const response = await fetch(`${gateway.url}/api/v1/rooms/${roomId}/events`, request);
  if (!response.ok) throw new Error(await response.text());
}
await gateway.end("SIGTERM");
const path = join(root, "tenants", "dev", "rooms.db");
const database = new Database(path);
database.exec("UPDATE logs SET file_identity = ''; PRAGMA journal_mode = DELETE; VACUUM");
database.close();
await cp(path, join(out, "rooms.db"));
await rm(root, { recursive: true });
