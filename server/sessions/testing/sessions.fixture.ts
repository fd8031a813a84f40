import { createHash } from "node:crypto";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { scriptedSettings } from "../../agents/testing/scripted-agents.ts";
import { type Fixture, type FixtureTenant, onceIfKept, uniqueName } from "../../test/endpoints/fixture.ts";

const FILE = "notes.txt";
const CONTENT = "one";

/** Starts a turn of a scripted agent in a new session. @param fields of the session */
export async function startTurn(tenant: FixtureTenant, fields: Record<string, unknown> = {}) {
  const client = await tenant.gateway.connect(tenant.token);
  // A session without a name gets one in the background, between two reads of a test.
  const sessionId = await client.createSession("scripted", { name: "Scripted", ...fields });
  await client.join(sessionId);
  const text = uniqueName();
  const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text }, "ack");
  let turn = await tenant.agents.next();
  // Skip the turns that other requests have started.
  while (turn.input.text !== text) turn = await tenant.agents.next();
  tenant.agents.context?.settingsChanged(scriptedSettings());
  await client.next("settings.updated");
  const workspace = tenant.gateway.workspaceOf(sessionId);
  const end = async () => {
    turn.complete();
    await client.turnEnd(turnId);
  };
  return { client, sessionId, turnId, turn, workspace, end };
}

const running = onceIfKept(async (tenant) => {
  const { sessionId, turnId } = await startTurn(tenant);
  return { path: { sessionId, turnId } };
});

async function asking(tenant: FixtureTenant) {
  const { client, sessionId, turn } = await startTurn(tenant);
  void turn.output.requestPermission({ title: "May I?", options: [{ optionId: "yes", name: "Yes", kind: "allow_once" }] });
  const { requestId } = await client.next("permission_requested");
  return { path: { sessionId }, body: { requestId, optionId: "yes" } };
}

async function queued(tenant: FixtureTenant) {
  const { path } = await running(tenant);
  const { turnId } = await tenant.call("Sessions.runTurn", { path, body: { whenBusy: "queue" } });
  return { path: { ...path, turnId } };
}

/** A session whose only turn has written a file. */
const written = onceIfKept(async (tenant) => {
  const { sessionId, turnId, workspace, end } = await startTurn(tenant);
  await mkdir(workspace, { recursive: true });
  await writeFile(join(workspace, FILE), CONTENT);
  await end();
  return { path: { sessionId, turnId, iteration: "1", hash: createHash("sha256").update(CONTENT).digest("hex") }, query: { path: FILE } };
});

async function ended(tenant: FixtureTenant) {
  return { path: (await written(tenant)).path };
}

async function rewindable(tenant: FixtureTenant) {
  const { path } = await ended(tenant);
  return { path, body: { turnId: path.turnId } };
}

async function restorable(tenant: FixtureTenant) {
  return { path: (await written(tenant)).path, body: { path: FILE, iteration: 1 } };
}

export default {
  requests: {
    "Sessions.unarchive": async (tenant) => {
      const path = { sessionId: (await tenant.call("Sessions.create")).id };
      await tenant.call("Sessions.archive", { path });
      return { path };
    },
    "Sessions.create": () => ({ body: { agentType: "echo" } }),
    "PreparedSession.prepare": () => ({ body: { agentType: "echo" } }),
    create_session: () => ({ body: { agentType: "echo" } }),
    "Sessions.messages": ended,
    "Sessions.events": ended,
    "Sessions.export": ended,
    "Sessions.stop": running,
    "Sessions.steer": running,
    "Sessions.answer": asking,
    "Sessions.rewind": rewindable,
    SessionRewinds: async (tenant) => {
      const { path } = await ended(tenant);
      return { path, query: { turnId: path.turnId } };
    },
    "Sessions.restoreFile": restorable,
    "Sessions.fork": async (tenant) => ({ ...(await ended(tenant)), body: { seq: undefined } }),
    SessionQueue: queued,
    "SessionSettings.update": async (tenant) => ({ ...(await running(tenant)), body: { modeId: "auto" } }),
    SessionFiles: written,
    "SessionFiles.save": async (tenant) => ({
      ...(await written(tenant)),
      headers: { "if-match": "*" },
      body: new Blob(["two"], { type: "application/octet-stream" }),
    }),
    "SessionFiles.list": ended,
    "SessionFiles.find": ended,
    Activity: running,
  },
} satisfies Fixture;
