import { methods } from "@agentclientprotocol/sdk";
import { createHttpStream } from "@agentclientprotocol/sdk/experimental/http-client";
import { expect, test } from "vitest";
import { CLOSE_CODES } from "../../../generated/gateway/close-codes.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { ScriptedAgents, type ScriptedTurn, scriptedSettings } from "../../agents/testing/scripted-agents.ts";
import { CWD, openSession, prompt, refusal } from "../../transports/acp/testing/acp-gateway.ts";
import { HostingEditor } from "../../transports/acp/testing/hosting-editor.ts";
import { allow, OfficialClient } from "../../transports/acp/testing/official-client.ts";
import { RawClient } from "../../transports/acp/testing/raw-client.ts";
import { answerTo, HttpClient } from "../../transports/acp/transport/testing/http-client.ts";
import { type ClusterGateway, startTestCluster } from "../testing/test-cluster.ts";

const { session } = methods.agent;
const ADA = "acme~ada";
const TEXT = [{ type: "text", text: "hi" }];
const opening = (sessionId: string) => ({ sessionId, cwd: CWD, mcpServers: [] });

async function stage() {
  const cluster = await startTestCluster();
  const agents = new ScriptedAgents();
  const start = () => cluster.start({ withTokens: true, catalogue: agents.catalogue });
  return { cluster, agents, a: await start(), b: await start(), c: await start() };
}

/** Creates a session that a gateway owns. */
async function sessionAt(gateway: ClusterGateway, agentType = "scripted"): Promise<string> {
  return (await gateway.connect(ADA)).createSession(agentType);
}

function askPermission({ output }: ScriptedTurn, title: string) {
  const options = [{ optionId: title, name: "Yes", kind: "allow_once" } as const];
  return output.requestPermission({ toolCallId: title, title, toolName: "run", kind: "execute", input: {}, options });
}

test("one connection works in sessions of three gateways: lists, turns, requests of agents, cancellation, deletion", async () => {
  const { agents, a, b, c } = await stage();
  const host = new HostingEditor();
  host.files.set(`${CWD}/draft.md`, "not saved yet");
  // Answers only when all three agents have asked, each with its first request.
  const allAsked = Promise.withResolvers<void>();
  let asked = 0;
  const editor = await OfficialClient.connect(a.url, {
    ...host.options,
    token: ADA,
    permission: async (request, signal) => {
      if (++asked === 3) allAsked.resolve();
      await allAsked.promise;
      return allow(request, signal);
    },
  });
  const [atB, atC] = [await sessionAt(b), await sessionAt(c)];
  const ids = [await openSession(editor, "scripted"), atB, atC];
  expect((await editor.agent.request(session.list, {})).sessions.map(({ sessionId }) => sessionId).sort()).toEqual(ids.toSorted());
  expect((await refusal(prompt(editor, atB, "too early"))).name).toBe("INVALID_STATE");
  await editor.agent.request(session.load, opening(atB.toUpperCase()));
  await editor.agent.request(session.resume, opening(atC));

  const prompts: Promise<unknown>[] = [];
  const turns: ScriptedTurn[] = [];
  for (const id of ids) {
    prompts.push(prompt(editor, id, id));
    turns.push(await agents.next());
  }
  const answers = await Promise.all(turns.map((turn) => askPermission(turn, turn.input.text)));
  expect(answers).toMatchObject(turns.map(({ input }) => ({ optionId: input.text })));
  // The agent that was started last is that of C.
  expect(await agents.context?.host()?.files.read?.({ path: "draft.md" }, new AbortController().signal)).toBe("not saved yet");
  for (const turn of turns) turn.output.text(`in ${turn.input.text}`);
  for (const turn of turns) turn.complete();
  expect(await Promise.all(prompts)).toMatchObject(ids.map(() => ({ stopReason: "end_turn" })));
  expect(ids.map((id) => editor.said(id))).toEqual(ids.map((id) => `in ${id}`));
  expect(editor.updates(atB).filter((update) => update.sessionUpdate === "session_info_update" && update.title === atB)).not.toEqual([]);

  const raw = await RawClient.initialized(a.url, { token: ADA });
  await raw.result("session/resume", opening(atB));
  const cancelled = raw.result("session/prompt", { sessionId: atB, prompt: TEXT });
  raw.notify("session/cancel", { sessionId: atB });
  void agents.next();
  expect(await cancelled).toMatchObject({ stopReason: "cancelled" });
  raw.send(JSON.stringify({ jsonrpc: "2.0", id: 1, method: "session/prompt", params: { sessionId: atB, prompt: TEXT } }));
  raw.notify("$/cancel_request", { requestId: 1 });
  void agents.next();
  expect(await raw.next(({ id }) => id === 1)).toMatchObject({ result: { stopReason: "cancelled" } });

  agents.context?.settingsChanged(scriptedSettings());
  await raw.result("session/set_mode", { sessionId: atC, modeId: "plan" });
  await editor.update(atC, "current_mode_update", ({ currentModeId }) => currentModeId === "plan");
  await raw.result("session/set_title", { sessionId: atC, title: "Renamed" });
  await editor.update(atC, "session_info_update", ({ title }) => title === "Renamed");
  await raw.result("config/set", { scope: "session", sessionId: atC, key: "colour", value: "red" });
  await editor.agent.request(session.close, { sessionId: atC });
  expect((await refusal(prompt(editor, atC, "closed"))).name).toBe("INVALID_STATE");
  await raw.result("session/delete", { sessionId: atB });
  expect((await refusal(prompt(editor, atB, "deleted"))).name).toBe("SESSION_NOT_FOUND");
});

test("a relayed client keeps its identity, receives a long replay, and resumes at the next owner when it loses one", async () => {
  const { cluster, agents, a, b } = await stage();
  const sessionId = await sessionAt(b);
  const stranger = await RawClient.initialized(a.url, { token: "other~eve" });
  expect(await stranger.refusal("session/load", opening(sessionId))).toBe("SESSION_NOT_FOUND");

  const raw = await RawClient.initialized(a.url, { token: ADA });
  await raw.result("session/load", opening(sessionId));
  const left = raw.refusal("session/prompt", { sessionId, prompt: TEXT });
  const turn = await agents.next();
  await raw.result("logout");
  expect(await left).toBe("INVALID_STATE");
  // At once, because a connection has only `authenticateTimeout` for it. That does not open the session again.
  await raw.result("authenticate", { methodId: "token", _meta: { token: ADA } });
  const heard = raw.heard.length;
  const piece = "word ".repeat(20_000);
  const pieces = Math.ceil((1.2 * LIMITS.sendBufferBytes) / piece.length);
  for (let count = 0; count < pieces; count++) {
    turn.output.text(piece, { messageId: String(count) });
    await turn.output.ready();
  }
  turn.complete();

  const editor = await OfficialClient.connect(a.url, { token: ADA });
  await editor.agent.request(session.load, opening(sessionId));
  await expect.poll(() => editor.said(sessionId).replaceAll("\n", "").length, { interval: 250 }).toBe(pieces * piece.length);
  expect(raw.heard).toHaveLength(heard);

  const { _meta: cursor } = (await raw.result("session/resume", opening(sessionId))) as { _meta: { epoch: string; lastSeq: number } };
  // Has used the owner, but has nothing open there.
  const bystander = await RawClient.initialized(a.url, { token: ADA });
  await bystander.result("session/close", { sessionId });
  await cluster.declareGone(b);
  expect((await raw.closed).code).toBe(CLOSE_CODES.SHUTDOWN);
  const resumed = await bystander.result("session/resume", {
    ...opening(sessionId),
    _meta: { epoch: cursor.epoch, afterSeq: cursor.lastSeq },
  });
  expect(resumed).toMatchObject({ _meta: { resume: "continued", epoch: cursor.epoch } });
});

test("a gateway that drains finishes the turn of a relayed client, which then resumes at the next owner", async () => {
  const cluster = await startTestCluster();
  const agents = new ScriptedAgents();
  const start = () => cluster.start({ withTokens: true, catalogue: agents.catalogue, env: { DRAIN_DELAY: "0" } });
  const [owner, other] = [await start(), await start()];
  const sessionId = await sessionAt(owner);
  const direct = await RawClient.initialized(owner.url, { token: ADA });
  const relayed = await RawClient.initialized(other.url, { token: ADA });
  await relayed.result("session/resume", opening(sessionId));
  const prompting = relayed.result("session/prompt", { sessionId, prompt: TEXT });
  const turn = await agents.next();
  owner.app.drain.begin();
  expect((await direct.closed).code).toBe(CLOSE_CODES.SHUTDOWN);
  await relayed.result("session/resume", opening(sessionId));
  turn.complete();
  expect(await prompting).toMatchObject({ stopReason: "end_turn" });
  expect((await relayed.closed).code).toBe(CLOSE_CODES.SHUTDOWN);

  const again = await RawClient.initialized(other.url, { token: ADA });
  await again.result("session/resume", opening(sessionId));
  const next = again.result("session/prompt", { sessionId, prompt: TEXT });
  (await agents.next()).complete();
  expect(await next).toMatchObject({ stopReason: "end_turn" });
});

test("each request of a connection over HTTP may go to another gateway", async () => {
  const { cluster, agents, a, b, c } = await stage();
  let requests = 0;
  const balanced = {
    get url() {
      return [a, b, c][requests++ % 3]?.url ?? "";
    },
  };
  const sessionId = await sessionAt(c);
  const stream = createHttpStream(`${a.url}/acp`, {
    headers: { authorization: `Bearer ${ADA}` },
    fetch: (_url, init) => fetch(`${balanced.url}/acp`, init),
  });
  const editor = await OfficialClient.over(stream);
  await editor.agent.request(session.load, opening(sessionId));
  const prompting = prompt(editor, sessionId, "go");
  const turn = await agents.next();
  for (const title of ["one", "two", "three"]) expect(await askPermission(turn, title)).toMatchObject({ optionId: title });
  turn.output.text("done");
  turn.complete();
  await prompting;
  expect(editor.said(sessionId)).toBe("done");

  const { connectionId } = await HttpClient.open(c);
  const via = (gateway: ClusterGateway, token?: string) => Object.assign(new HttpClient(gateway, token), { connectionId });
  const events = await via(a).stream();
  expect((await via(b).fetch("GET", { headers: { "acp-connection-id": connectionId, accept: "text/event-stream" } })).status).toBe(409);
  const large = { id: 1, method: "session/list", params: { _meta: { padding: "x".repeat(LIMITS.unauthenticatedFrameBytes) } } };
  expect((await via(b).send(large)).status).toBe(413);
  await via(b).send({ id: 0, method: "authenticate", params: { methodId: "token", _meta: { token: ADA } } });
  await answerTo(events, 0);
  expect((await via(b).send(large)).status).toBe(202);
  expect(await answerTo(events, 1)).toMatchObject({ result: { sessions: [{ sessionId }] } });
  expect((await via(b, "other~eve").end()).status).toBe(404);
  expect((await via(b).end()).status).toBe(202);
  expect((await via(a).send(large)).status).not.toBe(202);

  const lost = await HttpClient.open(c, ADA);
  await cluster.declareGone(c);
  await c.cluster.fence.closed;
  for (const id of [lost.connectionId, "nobody.nothing", "."]) {
    const client = Object.assign(new HttpClient(a, ADA), { connectionId: id });
    expect((await client.send({ id: 2, method: "session/list", params: {} })).status).toBe(404);
  }
});
