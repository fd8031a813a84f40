import { readFileSync } from "node:fs";
import { mkdir, rm, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { withDatabase } from "./database-copies.ts";
import { backupOf, backupWith, restored } from "./testing/backup-commands.ts";

test("turns that end between the copies of the registry and of their session are counted and recorded once", async () => {
  const gateway = await startTestGateway();
  const client = await gateway.connect();
  const sessionId = await client.createSession();
  await client.join(sessionId);
  await client.runTurn(sessionId, "before");
  const { file } = await backupWith(gateway, {
    async sessions() {
      for (const text of ["one", "two"]) await client.runTurn(sessionId, text);
      await gateway.request("GET", `/api/v1/sessions/${sessionId}/events`);
    },
  });
  const { dataDir } = await restored(file);
  await (await startTestGateway({ dataDir })).close();
  await gateway.close();
  const countsOf = (folder: string) =>
    withDatabase(new Layout(folder).registry("dev"), (registry) => [
      registry.prepare("SELECT sum(turns) FROM usage").pluck().get(),
      registry.prepare("SELECT type FROM journal WHERE type LIKE 'turn%' ORDER BY sequence").pluck().all(),
    ]);
  expect(countsOf(dataDir)).toEqual(countsOf(gateway.dataDir));
  expect(countsOf(dataDir)[0]).toBe(3);
});

test("a session that is created or deleted during a backup is restored whole or not at all", async () => {
  const gateway = await startTestGateway();
  const client = await gateway.connect();
  const used = async () => {
    const id = await client.createSession();
    await client.join(id);
    await client.runTurn(id, "text");
    await gateway.request("GET", `/api/v1/sessions/${id}/events`);
    return id;
  };
  const [before, amid, after, unused] = [await used(), await used(), await used(), await client.createSession()];
  const remove = async (id: string) => expect((await gateway.request("DELETE", `/api/v1/sessions/${id}`)).status).toBe(204);
  const { file, copy } = await backupWith(gateway, {
    sessions: () => Promise.all([remove(before), used()]),
    [`sessions/${amid}/session.db`]: () => remove(amid),
    tenants: () => remove(after),
  });
  expect(copy.manifest()).toMatchObject({ sessions: 2, problems: [] });
  const second = await startTestGateway({ dataDir: (await restored(file)).dataDir });
  const { items } = (await (await second.request("GET", "/api/v1/sessions")).json()) as { items: { id: string }[] };
  expect(items.map(({ id }) => id).sort()).toEqual([after, unused].sort());
});

test("files that shrink or vanish while they are read do not fail the backup", async () => {
  const gateway = await startTestGateway();
  const sessionId = await (await gateway.connect()).createSession();
  const workspace = gateway.workspaceOf(sessionId);
  await mkdir(join(workspace, "b"), { recursive: true });
  for (const name of ["a", "b/file", "c", "d"]) await writeFile(join(workspace, name), Buffer.alloc(name === "a" ? 3_000_000 : 1, "x"));
  const path = `sessions/${sessionId}/workspace`;
  const { file, copy } = await backupWith(gateway, {
    [`${path}/a`]: () => Promise.all([truncate(join(workspace, "a"), 10), rm(join(workspace, "c"))]),
    [`${path}/b`]: () => rm(join(workspace, "b"), { recursive: true }),
  });
  expect([copy.changed, copy.manifest().problems]).toEqual([[`${path}/a`], []]);
  expect(readFileSync(join((await restored(file)).dataDir, path, "d"), "utf8")).toBe("x");
});

test("a backup says that the database of a session or the content of an upload is not in the folder", async () => {
  const gateway = await startTestGateway();
  const client = await gateway.connect();
  const sessionId = await client.createSession();
  await client.join(sessionId);
  await client.runTurn(sessionId, "text");
  const body = new FormData();
  body.set("file", new Blob(["content"]), "a.txt");
  expect((await fetch(`${gateway.url}/api/v1/files`, { method: "POST", body })).status).toBe(201);
  await gateway.close();
  const layout = new Layout(gateway.dataDir);
  await rm(layout.sessionDatabase(sessionId));
  await rm(layout.objects("dev"), { recursive: true });
  const missing = `sessions/${sessionId}/session.db is missing.`;
  expect((await backupOf(layout.root)).manifest.problems).toEqual([missing, expect.stringContaining("set OBJECTS_URL")]);
  expect((await backupOf(layout.root, { without: ["objects"] })).manifest).toMatchObject({ without: ["objects"], problems: [missing] });
});

test("a tenant that is purged during a backup fails it", async () => {
  const gateway = await startTestGateway({ withTokens: true });
  await (await gateway.connect("acme~ada")).createSession();
  const purge = async () =>
    withDatabase(new Layout(gateway.dataDir).platform, (platform) =>
      platform.exec("REPLACE INTO tenants VALUES ('acme', '', '', 'purging', NULL, '[]', 0, 0, 1)"),
    );
  await expect(backupWith(gateway, { sessions: purge })).rejects.toThrow("The tenant acme was purged during the backup");
});
