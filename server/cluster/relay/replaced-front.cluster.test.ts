import { methods } from "@agentclientprotocol/sdk";
import { expect, onTestFinished, test } from "vitest";
import { DiminuendoClient, RestClient, type TurnResult } from "#sdk";
import { ScriptedAgents, type ScriptedTurn } from "../../agents/testing/scripted-agents.ts";
import { AT_ONCE, answer, PERMISSION } from "../../features/turn-calls/testing/run-turn.ts";
import { CWD, prompt } from "../../transports/acp/testing/acp-gateway.ts";
import { OfficialClient } from "../../transports/acp/testing/official-client.ts";
import { startCuttingProxy } from "../testing/cutting-proxy.ts";
import { startTestCluster } from "../testing/test-cluster.ts";

const FRONT = { GATEWAY_ROLE: "front", DRAIN_DELAY: "0" };
const RUN = {
  threadId: "t",
  runId: "r",
  messages: [{ id: "m", role: "user", content: "Go" }],
  forwardedProps: { whenDisconnected: "stop" },
};

function post(url: string, path: string, body: object, headers = {}): Promise<Response> {
  return fetch(`${url}/api/v1/${path}`, {
    method: "POST",
    headers: { "content-type": "application/json", ...headers },
    body: JSON.stringify(body),
  });
}

test("no turn ends with its front, whichever protocol has begun it, and the SDK resumes at another", async () => {
  const cluster = await startTestCluster();
  const agents = new ScriptedAgents();
  const owner = await cluster.start({ catalogue: agents.catalogue, env: { MAX_RUNNING_AGENTS: "20" } });
  const spare = await cluster.start({ catalogue: agents.catalogue, env: FRONT });
  await spare.request("PUT", "/api/v1/agents/large", { body: { command: "true", workerLabels: ["gpu"] } });
  const watcher = await owner.connect();
  const create = async () => {
    const sessionId = await watcher.createSession("scripted");
    await watcher.join(sessionId);
    return sessionId;
  };
  for (const way of ["drain", "SIGTERM", "SIGKILL"] as const) {
    const front = await cluster.spawn(FRONT);
    const balancer = await startCuttingProxy(front.url);
    const client = new DiminuendoClient({ url: balancer.url });
    onTestFinished(() => Promise.all([client.close(), balancer.close()]).then(() => undefined));
    const [ofSocket, ofCall, ofRun, ofTool, ofEditor] = [await create(), await create(), await create(), await create(), await create()];
    await client.connect();
    const turn = await (await client.join(ofSocket)).runTurn("Go");
    const asking = await agents.next();
    const decision = asking.output.requestPermission(PERMISSION);
    const { requestId } = await watcher.next("permission_requested", ({ sessionId }) => sessionId === ofSocket);
    const called = new RestClient({ url: balancer.url }).turns.run({ body: { sessionId: ofCall, text: "Go" } });
    const editor = await OfficialClient.connect(front.url);
    await editor.agent.request(methods.agent.session.resume, { sessionId: ofEditor, cwd: CWD, mcpServers: [] });
    const params = { name: "run_turn", arguments: { sessionId: ofTool, text: "Go" } };
    const run = (await post(front.url, `sessions/${ofRun}/ag-ui`, RUN)).text();
    const interrupted = Promise.allSettled([
      run,
      post(front.url, "mcp", { jsonrpc: "2.0", id: 1, method: "tools/call", params }),
      prompt(editor, ofEditor, "Go"),
    ]);
    const turns: ScriptedTurn[] = [asking];
    while (turns.length < 5) turns.push(await agents.next());

    if (way === "SIGKILL") {
      const { sessionId } = (await (await post(front.url, "turns", { agentType: "large", text: "Go" }, AT_ONCE)).json()) as TurnResult;
      const waiting = await spare.connect();
      await waiting.join(sessionId, { afterSeq: 0 });
      await expect.poll(() => waiting.heard).toContainEqual(expect.objectContaining({ workerLabels: ["gpu"] }));
    }

    balancer.follow(Number(new URL(spare.url).port));
    if (way === "drain") await spare.request("POST", `/api/v1/gateways/${await cluster.idOf(front)}/drain`);
    await Promise.all([way === "drain" ? front.ended() : front.end(way), interrupted]);
    if (way === "SIGKILL") await cluster.declareGone(front);
    else expect((await run).match(/RUN_[A-Z]+|SHUTTING_DOWN|server_shutdown/g)).toEqual(["RUN_STARTED", "RUN_ERROR", "SHUTTING_DOWN"]);
    await client.answerQuestion({ sessionId: ofSocket, requestId, optionId: "yes" });
    expect(await decision).toMatchObject({ optionId: "yes" });
    for (const running of turns) answer(running, "Done.");
    expect([(await turn.ended).type, (await called).body.text]).toEqual(["turn_complete", "Done."]);
    for (const sessionId of [ofRun, ofTool, ofEditor]) {
      await expect.poll(() => watcher.eventsOf(sessionId).map(({ type }) => type), { message: way }).toContain("turn_complete");
    }
  }

  const { gateways } = new RestClient({ url: spare.url });
  const statuses = () => Promise.all([owner, spare].map(async ({ cluster: { id } }) => (await gateways.read({ gatewayId: id })).body));
  // The killed front has held this turn, for which no worker has the label.
  await expect.poll(async () => (await statuses()).flatMap(({ load }) => load?.waitingTurns)).toEqual([{ labels: ["gpu"], count: 1 }]);
  expect(await statuses()).toMatchObject([
    { role: "all", labels: [], load: { slots: 20 } },
    { role: "front", load: { slots: 0 } },
  ]);

  const left = await post(spare.url, `sessions/${await create()}/ag-ui`, RUN);
  const { cancelled } = await agents.next();
  await Promise.all([left.body?.cancel(), cancelled]);
});
