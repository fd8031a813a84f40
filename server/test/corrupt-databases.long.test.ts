import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { copyFile, readFile, rename, rm, stat, truncate, writeFile } from "node:fs/promises";
import type { IncomingMessage } from "node:http";
import { text } from "node:stream/consumers";
import { expect, test } from "vitest";
import { WebSocket } from "ws";
import type { DurableEvent } from "../../generated/gateway/types.ts";
import { changeRows, registryPath, sessionPath, settle } from "./fixtures/disk-state.ts";
import { GatewayProcess } from "./fixtures/gateway-process.ts";
import { temporaryFolder } from "./fixtures/temporary-folder.ts";
import { TestClient } from "./fixtures/test-client.ts";
import { TestIssuer } from "./fixtures/test-issuer.ts";

/** Puts bytes that mean nothing in the place of a file's. */
const garble = async (path: string) => writeFile(path, randomBytes((await stat(path)).size));

/** Kinds of damage to a database, with the log message that reports each. */
const DAMAGE: { damage: (path: string) => Promise<void>; reason: RegExp }[] = [
  { damage: garble, reason: /not a database/ },
  { damage: async (path) => truncate(path, Math.floor((await stat(path)).size / 2)), reason: /malformed/ },
  { damage: async (path) => truncate(path, 0), reason: /file is empty/ },
  { damage: async (path) => changeRows(path, "PRAGMA user_version = 999"), reason: /schema version 999.*newer version/ },
];

/** Internals that must not appear in messages to clients. */
const INTERNALS = /sqlite|database|malformed|schema|version|pragma|\.db\b|node:|\.ts\b|\/\w+\/\w+\//i;

/** A tenant with one person, and two sessions that have had a turn, with what was heard of them. */
interface Tenant {
  id: string;
  token: string;
  sessions: [string, string];
  logs: Map<string, DurableEvent[]>;
}

/** A gateway with tenants whose databases get damaged, and the tenant globex, whose databases do not. */
class Stage {
  readonly dataDir: string;
  readonly gateway: GatewayProcess;
  readonly victims: Tenant[];
  readonly globex: Tenant;

  private constructor(dataDir: string, gateway: GatewayProcess, victims: Tenant[], globex: Tenant) {
    this.dataDir = dataDir;
    this.gateway = gateway;
    this.victims = victims;
    this.globex = globex;
  }

  static async set(victims: number): Promise<Stage> {
    const [issuer, dataDir] = [await TestIssuer.start(), await temporaryFolder()];
    const gateway = await GatewayProcess.start({
      dataDir,
      env: { DEV_MODE: "false", AUTH_URL: issuer.url, AUTH_AUDIENCE: "*", HOST: "127.0.0.1" },
    });
    const tenant = async (tenantId: string): Promise<Tenant> => {
      const token = await issuer.token({ tenant_id: tenantId });
      const client = await TestClient.connect(gateway.url, token);
      const sessions: [string, string] = [await client.createSession(), await client.createSession()];
      const logs = new Map<string, DurableEvent[]>();
      for (const sessionId of sessions) logs.set(sessionId, await turnIn(client, sessionId));
      await client.close();
      return { id: tenantId, token, sessions, logs };
    };
    const tenants = await Promise.all(Array.from({ length: victims }, (_, index) => tenant(`acme-${index}`)));
    return new Stage(dataDir, gateway, tenants, await tenant("globex"));
  }

  /** Gives each case its own tenant. */
  assign<Case extends object>(cases: readonly Case[]): (Case & { acme: Tenant })[] {
    return cases.map((one, index) => ({ ...one, acme: this.victims[index] ?? expect.fail("The stage has too few tenants.") }));
  }

  connect({ token }: Tenant): Promise<TestClient> {
    return TestClient.connect(this.gateway.url, token);
  }

  /** Asks by REST. */
  async request({ token }: Tenant, method: string, path: string, body?: object): Promise<{ status: number; reply: string }> {
    const headers = { authorization: `Bearer ${token}`, ...(body === undefined ? {} : { "content-type": "application/json" }) };
    const answer = await fetch(`${this.gateway.url}/api/v1${path}`, { method, headers, ...(body && { body: JSON.stringify(body) }) });
    return { status: answer.status, reply: await answer.text() };
  }

  /** Returns the log messages about a tenant, or about one of its sessions, without those of jobs, which keep trying. */
  reasons({ id }: Tenant, sessionId?: string): string[] {
    return this.gateway.output
      .filter((line) => line.startsWith("{") && !line.includes('"module":"jobs"'))
      .map((line) => JSON.parse(line) as { tenantId?: string; sessionId?: string; error?: { message: string }; reason?: string })
      .filter((line) => line.tenantId === id && (sessionId === undefined || line.sessionId === sessionId))
      .flatMap(({ error, reason }) => [error?.message ?? reason ?? []].flat());
  }

  /** Everything that globex had is there, and continues. */
  async checkGlobex(): Promise<void> {
    const client = await this.connect(this.globex);
    expect((await client.request({ type: "list_sessions" }, "session_list")).sessions).toHaveLength(2);
    for (const sessionId of this.globex.sessions) await continues(client, sessionId, this.globex);
    await client.close();
    expect((await fetch(`${this.gateway.url}/health`)).status).toBe(200);
  }
}

/** A session has what was heard of it, and takes another turn. */
async function continues(client: TestClient, sessionId: string, { logs }: Tenant): Promise<void> {
  const before = logs.get(sessionId) ?? [];
  expect((await turnIn(client, sessionId)).slice(0, before.length)).toEqual(before);
  await client.request({ type: "leave_session", sessionId }, "ack");
}

/** Runs a turn in a session, and returns the whole log. */
async function turnIn(client: TestClient, sessionId: string): Promise<DurableEvent[]> {
  await client.join(sessionId, { afterSeq: 0 });
  expect((await client.runTurn(sessionId, "hello")).type).toBe("turn_complete");
  return client.eventsOf(sessionId);
}

/** Asks for a WebSocket, and returns the rejection. */
async function refusedUpgrade(url: string, token: string): Promise<{ status: number | undefined; reply: string }> {
  const socket = new WebSocket(`${url.replace("http", "ws")}/ws`, { headers: { authorization: `Bearer ${token}` } });
  const [, response] = (await once(socket, "unexpected-response")) as [unknown, IncomingMessage];
  return { status: response.statusCode, reply: await text(response) };
}

function expectInternal(replies: readonly { status?: number | undefined; reply: string }[]): void {
  for (const { status, reply } of replies) {
    expect(status ?? 500, reply).toBe(500);
    expect(JSON.parse(reply)).toMatchObject({ code: "INTERNAL" });
    expect(reply).not.toMatch(INTERNALS);
  }
}

/** Moves a database aside; what is returned puts it back in the place of whatever is there then. */
async function aside(path: string): Promise<() => Promise<void>> {
  const files = ["", "-wal", "-shm"].map((suffix) => path + suffix).filter(existsSync);
  await Promise.all(files.map((file) => rename(file, `${file}.aside`)));
  return async () => {
    for (const suffix of ["", "-wal", "-shm"]) await rm(path + suffix, { force: true });
    await Promise.all(files.map((file) => rename(`${file}.aside`, file)));
  };
}

/** Starts a gateway on a data folder that has each kind of damage, each in a database of another tenant. */
async function startDamaged(pathOf: (dataDir: string, tenant: Tenant) => string) {
  const stage = await Stage.set(DAMAGE.length);
  await stage.gateway.end("SIGTERM");
  const cases = await Promise.all(
    stage.assign(DAMAGE).map(async ({ acme, damage, reason }) => {
      const path = pathOf(stage.dataDir, acme);
      await copyFile(path, `${path}.backup`);
      await damage(path);
      return { acme, reason, path, damaged: await readFile(path) };
    }),
  );
  await stage.gateway.restart();
  return { stage, gateway: stage.gateway, cases };
}

test("a registry that is garbage, cut off, empty or of a newer version keeps its own tenant out, and nobody else", async () => {
  const { stage, gateway, cases } = await startDamaged((dataDir, { id }) => registryPath(dataDir, id));
  for (const { acme, reason } of cases) await expect.poll(() => stage.reasons(acme)).toContainEqual(expect.stringMatching(reason));
  for (const { acme, reason, path, damaged } of cases) {
    const logged = stage.reasons(acme).length;
    const client = TestClient.open(gateway.url);
    await client.next("welcome");
    expectInternal([
      await stage.request(acme, "GET", "/sessions"),
      await stage.request(acme, "POST", "/sessions", { agentType: "echo" }),
      await stage.request(acme, "GET", `/sessions/${acme.sessions[0]}`),
      await refusedUpgrade(gateway.url, acme.token),
      { reply: JSON.stringify(await client.request({ type: "authenticate", token: acme.token }, "error")) },
    ]);
    // Why each of them failed is logged, with the tenant.
    await expect.poll(() => stage.reasons(acme).length, { interval: 5 }).toBeGreaterThanOrEqual(logged + 5);
    for (const said of stage.reasons(acme)) expect(said).toMatch(reason);
    await stage.checkGlobex();
    expect(await readFile(path)).toEqual(damaged);

    // Mended, it is found again, without a restart.
    await copyFile(`${path}.backup`, path);
    const again = await stage.connect(acme);
    for (const sessionId of acme.sessions) await continues(again, sessionId, acme);
  }
});

test("a session database that is garbage, cut off, empty or of a newer version is lost to its own session, and to no other", async () => {
  const { stage, cases } = await startDamaged((dataDir, { sessions }) => sessionPath(dataDir, sessions[0]));
  for (const { acme, reason, path, damaged } of cases) {
    const [broken, whole] = acme.sessions;
    const client = await stage.connect(acme);
    const messages = [
      { type: "join_session" },
      { type: "run_turn", text: "hello" },
      { type: "get_events" },
      { type: "get_history" },
      { type: "list_files" },
      { type: "rename_session", name: "new" },
    ];
    const replies: { status?: number; reply: string }[] = [];
    for (const message of messages) {
      replies.push({ reply: JSON.stringify(await client.request({ sessionId: broken, ...message }, "error")) });
    }
    for (const rest of ["", "/events", "/messages", "/files", "/export"]) {
      replies.push(await stage.request(acme, "GET", `/sessions/${broken}${rest}`));
    }
    replies.push(await stage.request(acme, "POST", `/sessions/${broken}/turns`, { text: "hello" }));
    expectInternal(replies);
    await expect.poll(() => stage.reasons(acme, broken).length, { interval: 5 }).toBeGreaterThanOrEqual(messages.length);
    for (const said of stage.reasons(acme, broken)) expect(said).toMatch(reason);
    expect(stage.reasons(acme, whole)).toEqual([]);

    expect((await client.request({ type: "list_sessions" }, "session_list")).sessions.map(({ id }) => id).sort()).toEqual(
      acme.sessions.toSorted(),
    );
    await continues(client, whole, acme);
    await turnIn(client, await client.createSession());
    await stage.checkGlobex();
    expect(await readFile(path)).toEqual(damaged);

    // Mended, it is found again, without a restart.
    await copyFile(`${path}.backup`, path);
    await continues(await stage.connect(acme), broken, acme);
  }
});

test("databases that break while they are in use cost nobody else anything, and nobody is told more than that", async () => {
  const stage = await Stage.set(1);
  const { gateway, dataDir } = stage;
  const acme = stage.victims[0] ?? expect.fail();
  const client = await stage.connect(acme);
  await client.join(acme.sessions[0]);
  await settle(client);
  await garble(sessionPath(dataDir, acme.sessions[0]));
  await garble(registryPath(dataDir, acme.id));
  const messages = [{ type: "list_sessions" }, { type: "create_session", agentType: "echo" }, { type: "manage_members", action: "list" }];
  const perSession = ["get_events", "get_history", "list_files", "join_session"].flatMap((type) =>
    acme.sessions.map((sessionId) => ({ type, sessionId })),
  );
  const replies: { reply: string }[] = [];
  for (const message of [...messages, ...perSession]) replies.push({ reply: JSON.stringify(await client.ask(message)) });
  for (const path of ["/sessions", `/sessions/${acme.sessions[0]}/events`, `/sessions/${acme.sessions[1]}/messages`]) {
    replies.push(await stage.request(acme, "GET", path));
  }
  const failed = replies.filter(({ reply }) => "code" in (JSON.parse(reply) as object));
  expectInternal(failed);
  // What is remembered may still be answered; what has to be read cannot, or this test has shown nothing.
  expect(failed.length).toBeGreaterThan(0);
  await stage.checkGlobex();
  expect(await gateway.end("SIGTERM")).toBe(0);
});

test("a turn that was cut off by a kill stands in the log once its database or registry, broken at the restart, is mended", async () => {
  const stage = await Stage.set(2);
  const { gateway, dataDir } = stage;
  const turns = await Promise.all(
    stage.assign([{ isRegistry: false }, { isRegistry: true }]).map(async ({ acme, isRegistry }) => {
      const client = await stage.connect(acme);
      const sessionId = await client.createSession("coding-agent");
      await client.join(sessionId);
      await client.request({ type: "run_turn", sessionId, text: "Write a greeting" }, "ack");
      await client.next("permission_requested");
      return { acme, client, sessionId, path: isRegistry ? registryPath(dataDir, acme.id) : sessionPath(dataDir, sessionId) };
    }),
  );
  await gateway.kill();

  const repairs = await Promise.all(turns.map(({ path }) => aside(path)));
  for (const { path } of turns) await writeFile(path, randomBytes(20_000));
  await gateway.restart();
  for (const { acme, sessionId } of turns) {
    await expect.poll(() => stage.reasons(acme), { interval: 5 }).toContainEqual(expect.stringMatching(/not a database/));
    expectInternal([await stage.request(acme, "GET", `/sessions/${sessionId}/events`)]);
  }
  await stage.checkGlobex();

  expect(await gateway.end("SIGTERM")).toBe(0);
  for (const putBack of repairs) await putBack();
  await gateway.restart();
  for (const { acme, client, sessionId } of turns) {
    const seen = client.eventsOf(sessionId);
    const again = await stage.connect(acme);
    await again.join(sessionId, { afterSeq: 0 });
    const log = again.eventsOf(sessionId);
    expect(log.slice(0, seen.length)).toEqual(seen);
    expect(log).toContainEqual(expect.objectContaining({ type: "turn_error", code: "GATEWAY_RESTARTED" }));
    expect(log.map(({ seq }) => seq)).toEqual(log.map((_, index) => index + 1));
  }
});
