import { mkdir } from "node:fs/promises";
import { dirname } from "node:path";
import Database from "better-sqlite3";
import { expect, test } from "vitest";
import { openTestStorage } from "../core/storage/testing/test-storage.ts";
import { MIGRATIONS } from "../features/migrations.ts";
import { startTestGateway } from "../test/fixtures/test-gateway.ts";
import { newRecord, toSession } from "./session-record.ts";
import { insertSession, readSessions } from "./session-store.ts";

const TENANT = "dev";
const registry = { kind: "registry", tenantId: TENANT } as const;
const session = (id: string, cwd: string | null, updatedAt = 1) =>
  newRecord(id, { agentType: "echo", name: "Test", projectId: null, metadata: {}, cwd, createdBy: "ada" }, updatedAt);

test("a session has the cwd that it was opened for; without one, the field is missing", async () => {
  const { storage } = await openTestStorage();
  await storage.transact(registry, [insertSession(session("a", "/home/ada/überall 💡")), insertSession(session("b", null))]);
  const rows = await readSessions(storage, TENANT, ["a", "b"]);
  const [withFolder, without] = rows.map(toSession);
  expect(withFolder?.cwd).toBe("/home/ada/überall 💡");
  expect(without).not.toHaveProperty("cwd");
});

test("lists can be filtered by the exact cwd, with paging and without archived sessions", async () => {
  const stored = await openTestStorage();
  const folders = ["/home/ada", "/home/ada/", "/home/ada/x", "/home/ADA", null];
  const ids = folders.flatMap((cwd, index) =>
    [1, 2, 3].map((count) => [`${index}${count}000000-0000-4000-8000-000000000000`, cwd, count] as const),
  );
  await stored.storage.transact(
    registry,
    ids.map(([id, cwd, count]) => insertSession(session(id, cwd, count))),
  );
  await stored.storage.transact(registry, [{ sql: "UPDATE sessions SET archived = 1 WHERE id = ?", params: [ids[0]?.[0] ?? ""] }]);
  await stored.close();
  const gateway = await startTestGateway({ dataDir: stored.root });
  const client = await gateway.connect();
  const list = async (fields: object) => client.request({ type: "list_sessions", ...fields }, "session_list");
  const first = await list({ cwd: "/home/ada", limit: 1 });
  const second = await list({ cwd: "/home/ada", limit: 1, cursor: first.nextCursor });
  expect([...first.sessions, ...second.sessions].map(({ id, cwd }) => [id, cwd])).toEqual([
    [ids[2]?.[0], "/home/ada"],
    [ids[1]?.[0], "/home/ada"],
  ]);
  expect(second.nextCursor).toBeNull();
  expect((await list({ cwd: "/home/ada", includeArchived: true })).sessions).toHaveLength(3);
  expect((await list({ cwd: "/home/a%" })).sessions).toEqual([]);
  expect((await list({})).sessions).toHaveLength(14);
});

test("sessions in a registry of an older version have no cwd, and new ones can have one", async () => {
  const first = await openTestStorage();
  const path = first.storage.layout.registry(TENANT);
  await mkdir(dirname(path), { recursive: true });
  const database = new Database(path);
  for (const step of MIGRATIONS.registry.slice(0, 2)) database.exec(step);
  database.exec(`INSERT INTO sessions (id, name, agent_type, metadata, created_by, created_at, updated_at, epoch)
    VALUES ('old', 'Old', 'echo', '{}', 'ada', 1, 1, 'e')`);
  database.pragma("user_version = 2");
  database.close();
  await first.storage.transact(registry, [insertSession(session("new", "/home/ada"))]);
  const rows = await readSessions(first.storage, TENANT, ["new", "old"]);
  expect(rows.map(({ id, cwd }) => [id, cwd])).toEqual([
    ["new", "/home/ada"],
    ["old", null],
  ]);
});
