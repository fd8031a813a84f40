import { randomBytes } from "node:crypto";
import { existsSync, readdirSync } from "node:fs";
import { mkdir, rm, truncate, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { testWith } from "../../../../scripts/test/needs.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { unruledEntries } from "../../../core/storage/testing/unruled-entries.ts";
import { joinRoom } from "../../../features/rooms/testing/rooms-gateway.ts";
import { GatewayProcess } from "../../../test/fixtures/gateway-process.ts";
import { createRepository, git, registerRepository, runShell, shellAgents } from "../../../test/fixtures/git-repository.ts";
import { IdentityGateway, Person } from "../../../test/fixtures/identity-gateway.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { TestClient } from "../../../test/fixtures/test-client.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { withDatabase } from "./database-copies.ts";
import { readRegistry } from "./registry-facts.ts";
import { backupOf, diminuendo, newArchive, restored } from "./testing/backup-commands.ts";

const SESSIONS = 8;

function request(url: string, method: string, path: string, body?: object, token = ""): Promise<Response> {
  const headers = { ...(body && { "content-type": "application/json" }), ...(token && { authorization: `Bearer ${token}` }) };
  return fetch(`${url}/api/v1/${path}`, { method, headers, ...(body && { body: JSON.stringify(body) }) });
}

/** Reads all pages of a list. */
async function listOf<Item>(url: string, path: string): Promise<Item[]> {
  const all: Item[] = [];
  for (let query = ""; ;) {
    const page = (await (await request(url, "GET", `${path}?limit=100${query}`)).json()) as { items: Item[]; nextCursor: string | null };
    all.push(...page.items);
    if (page.nextCursor === null) return all;
    query = `&cursor=${encodeURIComponent(page.nextCursor)}`;
  }
}

test("a backup taken under load restores every event that was acknowledged before it began", async () => {
  const env = { RATE_LIMIT_READ: "1000000", RATE_LIMIT_WRITE: "1000000" };
  const { url, dataDir } = await GatewayProcess.start({ dataDir: await temporaryFolder(), env });
  const post = async (path: string, body: object) => {
    const response = await request(url, "POST", path, body);
    expect(response.ok, path).toBe(true);
    return (await response.json()) as { id: string; turnId: string };
  };
  await post("rooms", { id: "chat", name: "Chat", events: [{ name: "message" }] });
  const sender = await TestClient.connect(url);
  const room = await joinRoom(sender, "chat");
  const unusedId = await sender.createSession();
  const sessions = await Promise.all(
    Array.from({ length: SESSIONS }, async () => {
      const client = await TestClient.connect(url);
      const id = await client.createSession();
      return { client, id, epoch: (await client.join(id)).epoch };
    }),
  );
  const [messages, projects]: [number[], string[]] = [[], []];
  let isLoaded = true;
  const repeat = async (step: (count: number) => Promise<unknown>) => {
    for (let count = 1; isLoaded; count++) await step(count);
  };
  const load = Promise.all([
    ...sessions.map(({ client, id }) =>
      repeat(async (count) => client.turnEnd((await post(`sessions/${id}/turns`, { text: `turn ${count}` })).turnId)),
    ),
    repeat((count) => post("rooms/chat/events", { event: "message", data: count }).then(() => messages.push(count))),
    repeat(async (count) => {
      await post("projects", { name: `p${count}` });
      projects.push(`p${count}`);
      const { id } = await post("sessions", { agentType: "echo" });
      await post(`sessions/${id}/turns`, { text: "soon deleted" });
      await request(url, "DELETE", `sessions/${id}`);
    }),
  ]);
  await expect
    .poll(() => Math.min(projects.length, ...sessions.map(({ client, id }) => client.eventsOf(id).length / 5)))
    .toBeGreaterThan(3);

  const acknowledged = { events: sessions.map(({ client, id }) => client.eventsOf(id)), messages: [...messages], projects: [...projects] };
  const file = await newArchive();
  const backup = await diminuendo(dataDir, ["backup", file]);
  isLoaded = false;
  await load;
  expect(backup).toMatchObject({ code: 0, output: expect.stringContaining("Wrote and verified") });
  expect(messages.length).toBeGreaterThan(acknowledged.messages.length);
  expect(await diminuendo(dataDir, ["restore", file, "--replace"])).toMatchObject({ code: 1, errors: expect.stringContaining("is using") });

  const copy = join(await temporaryFolder(), "data");
  expect(await diminuendo(dataDir, ["restore", file, "--data-dir", copy])).toMatchObject({ code: 0 });
  const second = await GatewayProcess.start({ dataDir: copy, env });
  const client = await TestClient.connect(second.url);
  for (const [index, { id, epoch }] of sessions.entries()) {
    const before = acknowledged.events[index] ?? [];
    const events = await listOf<{ seq: number }>(second.url, `sessions/${id}/events`);
    expect(events.filter(({ seq }) => seq >= (before[0]?.seq ?? 0)).slice(0, before.length)).toEqual(before);
    expect(events.map(({ seq }) => seq)).toEqual(events.map((_, at) => at + 1));
    expect(await client.join(id, { afterSeq: 1, epoch })).toMatchObject({ resume: "reset" });
    // A turn that was accepted, but had not begun, runs first.
    const again = await client.request({ type: "run_turn", sessionId: id, text: "again", whenBusy: "queue" }, "ack");
    expect(await client.turnEnd(again.turnId ?? "")).toMatchObject({ type: "turn_complete" });
    const all = await listOf<{ type: string; text: string }>(second.url, `sessions/${id}/events`);
    const prompts = all.filter(({ type }) => type === "turn_started").map(({ text }) => text);
    expect(prompts).toEqual([...prompts.slice(1).map((_, at) => `turn ${at + 1}`), "again"]);
  }
  const { epoch } = await sender.join(unusedId);
  expect((await client.join(unusedId)).epoch).not.toBe(epoch);
  const said = (await listOf<{ data: number }>(second.url, "rooms/chat/events")).map(({ data }) => data);
  expect(said.slice(0, acknowledged.messages.length)).toEqual(acknowledged.messages);
  expect(await joinRoom(client, "chat", { afterSeq: 1, epoch: room.epoch })).toMatchObject({ resume: "reset" });
  expect((await listOf<{ name: string }>(second.url, "projects")).map(({ name }) => name)).toEqual(
    expect.arrayContaining(acknowledged.projects),
  );
  expect(second.output.filter((line) => /"level":"(error|fatal)"/.test(line))).toEqual([]);
});

test("a restore ends every login, keeps accounts and API keys, and says what is lost without the keys", async () => {
  const gateway = await IdentityGateway.start();
  const { url, process: running } = gateway;
  const owner = await gateway.owner();
  const { email } = (await owner.auth("get-session")).body.user;
  const earlier = await owner.token();
  const created = await request(url, "POST", "api-keys", { name: "Build", permissions: ["session:read"] }, earlier);
  const { key } = (await created.json()) as { key: string };
  const file = await newArchive();
  expect(await diminuendo(running.dataDir, ["backup", file])).toMatchObject({ code: 0, errors: expect.stringContaining("has no keys") });
  expect(unruledEntries(running.dataDir)).toEqual([]);
  const later = new Person(url);
  await later.signIn(email);
  const tokens = [earlier, await later.token(), key];

  const statusesAfterRestore = async (change: () => Promise<void>) => {
    await running.end("SIGTERM");
    await change();
    const { code, errors } = await diminuendo(running.dataDir, ["restore", file, "--replace"]);
    await running.restart();
    await gateway.ready();
    const again = new Person(url);
    expect([code, (await owner.auth("access-token", { tenantId: "main" })).status, (await again.signIn(email)).status]).toEqual([
      0, 401, 200,
    ]);
    const statuses = [...tokens, await again.token()].map(
      async (token) => (await request(url, "GET", "sessions", undefined, token)).status,
    );
    return { statuses: await Promise.all(statuses), errors };
  };
  expect(await statusesAfterRestore(async () => undefined)).toEqual({
    statuses: [401, 401, 200, 200],
    errors: expect.not.stringContaining("neither"),
  });
  expect(await statusesAfterRestore(() => rm(running.dataDir, { recursive: true }))).toEqual({
    statuses: [401, 401, 401, 200],
    errors: expect.stringMatching(/no existing API key works[\s\S]*authenticator apps/),
  });
});

test("a clone works in another folder, with the mirror from which it borrows", async () => {
  const path = await createRepository();
  const options = { catalogue: shellAgents() };
  const gateway = await startTestGateway(options);
  const repository = await registerRepository(gateway, { kind: "folder", location: path });
  const client = await gateway.connect();
  const sessionId = await client.createSession("shell", { source: { repositoryId: repository.id } });
  await client.join(sessionId);
  await runShell(client, sessionId, "echo new > new.txt; git add -A; git -c user.name=A -c user.email=a@example.com commit -qm Second");
  const { file } = await backupOf(gateway.dataDir);
  await gateway.close();
  expect(unruledEntries(gateway.dataDir)).toEqual([]);
  for (const folder of [gateway.dataDir, path]) await rm(folder, { recursive: true });
  const layout = new Layout((await restored(file)).dataDir);
  expect(await git(layout.workspace(sessionId), "log", "--format=%s")).toBe("Second\nFirst commit");
  for (const folder of [layout.workspace(sessionId), layout.checkpoints(sessionId)]) await git(folder, "fsck", "--no-dangling");
});

testWith("prlimit")("a full disk or Ctrl-C leaves no part of an archive, and the data as it was", async () => {
  const dataDir = await temporaryFolder();
  await mkdir(join(dataDir, "journal"));
  await writeFile(join(dataDir, "noise"), randomBytes(3_000_000));
  const file = await newArchive();
  const full = { wrapper: ["prlimit", "--fsize=2000000"] };
  const isFull = { code: 1, errors: expect.stringContaining("The disk is full") };
  expect(await diminuendo(dataDir, ["backup", file], full)).toMatchObject(isFull);
  expect(readdirSync(dirname(file))).toEqual([]);
  expect(await diminuendo(dataDir, ["restore", (await backupOf(dataDir)).file, "--replace"], full)).toMatchObject(isFull);
  expect(readdirSync(dataDir)).toEqual(["gateway.lock", "journal", "noise"]);

  await truncate(join(dataDir, "noise"), 2 ** 36);
  const running = diminuendo(dataDir, ["backup", file]);
  await expect.poll(() => readdirSync(dirname(file)).some((name) => existsSync(join(dirname(file), name, "archive")))).toBe(true);
  running.child.kill("SIGINT");
  expect(await running).toMatchObject({ code: 130, errors: "Interrupted. No archive was written.\n" });
  expect(readdirSync(dirname(file))).toEqual([]);
});

test("data outside of the folder is never omitted silently", async () => {
  const gateway = await startTestGateway();
  const { dataDir } = gateway;
  await gateway.request("POST", "/api/v1/projects", { body: { name: "Login" } });
  await expect.poll(() => withDatabase(new Layout(dataDir).registry("dev"), readRegistry).usesConfiguration).toBe(true);
  await gateway.close();
  await rm(join(dataDir, "concordance"), { recursive: true });
  await expect(backupOf(dataDir)).rejects.toThrow("The configuration is not in the data folder");
  const file = await newArchive();
  const rejected = (text: string) => ({ code: 1, errors: expect.stringContaining(text) });
  const external = { env: { CONCORDANCE_URL: "http://127.0.0.1:1" } };
  expect(await diminuendo(dataDir, ["backup", file], external)).toMatchObject(rejected("--without configuration"));
  const without = ["--without", "configuration", "--without", "objects"];
  expect(await diminuendo(dataDir, ["backup", file, ...without], external)).toMatchObject({ code: 0 });
  expect(await diminuendo(dataDir, ["restore", file, "--check"])).toMatchObject({ ...rejected("not have the configuration"), code: 0 });
  await writeFile(join(dataDir, "gateway-id"), "");
  expect(await diminuendo(dataDir, ["backup", `${file}2`])).toMatchObject(rejected("Set DATABASE_URL"));
  expect(await diminuendo(dataDir, ["restore", file, "--replace"])).toMatchObject(rejected("Set DATABASE_URL"));
});
