import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { onPath } from "../../test/find-programs.ts";
import { GatewayClient } from "../gateway-client.ts";
import { inTemporaryFolder } from "../processes.ts";
import { joinSession, times } from "./echo-load.ts";
import { withGateway } from "./gateway.ts";
import { AGENT_SCRIPT, type Deliver, measureStreams, type Prompt, type StreamSample, WATCHERS } from "./stream-load.ts";

/** Measures the gateway of a checkout under the streaming load. */
export function streamThroughGateway(checkout: string): Promise<StreamSample> {
  return inTemporaryFolder(async (folder) => {
    const env = { AGENTS_FILE: join(folder, "agents.json") };
    await writeFile(env.AGENTS_FILE, JSON.stringify({ streaming: { runtime: "acp", command: onPath("bash"), args: [AGENT_SCRIPT] } }));
    return withGateway(checkout, ({ pid, port }) => measureStreams(pid, (deliver) => openSession(port, deliver)), env);
  });
}

async function openSession(port: number, deliver: Deliver): Promise<Prompt> {
  const owner = await GatewayClient.connect(port);
  const others = await times(WATCHERS - 1, () => GatewayClient.connect(port));
  const sessionId = await owner.createSession("streaming");
  for (const watcher of [owner, ...others]) {
    await joinSession(watcher, sessionId);
    watcher.onEvent = (event) => {
      if (event.type === "text_delta") deliver("text", String(event["text"]));
      else if (event.type === "tool_call") deliver("tool", JSON.stringify(event));
      else if (event["seq"] !== undefined) deliver("other", "");
    };
  }
  return (text) => Promise.all([owner.runTurn(sessionId, text), ...others.map((watcher) => watcher.event("turn_complete"))]);
}
