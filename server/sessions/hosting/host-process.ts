import { LIMITS } from "../../../generated/gateway/limits.ts";
import { ModelClient } from "../../agents/model/requests/model-client.ts";
import { readPodium } from "../../core/config/podium.ts";
import { AgentHost, type AgentHostOptions } from "./agent-host.ts";

/** Turns this process into an agent host. Resolves when it listens. */
export async function runHost(options: Pick<AgentHostOptions, "socket" | "dataDir" | "isKept" | "guard">): Promise<AgentHost> {
  const config = readPodium(process.env, []);
  const podium = config === null ? null : new (await import("../../agents/podium/podium-client.ts")).PodiumClient(config);
  const services = { models: new ModelClient(), podium };
  const host = new AgentHost({ ...options, services, waitMs: LIMITS.agentHostWait, onDone: () => process.exit(0) });
  process.on("SIGTERM", () => host.end());
  process.on("SIGINT", () => host.end());
  await host.listen();
  return host;
}
