import { installWorkGuard } from "../../core/util/work-guard.ts";
import type { AgentHost } from "../../sessions/hosting/agent-host.ts";
import { runHost } from "../../sessions/hosting/host-process.ts";
import { AgentGuard } from "./agent-guard.ts";
import { type HostGuardSettings, PAST } from "./guard-protocol.ts";

/*
 * The agent host of a gateway in a cluster: SOCKET FILES_DIR GUARD_SETTINGS. All its work is tied to the permits of its gateways. Writes a
 * line when it listens, and nothing afterwards: its gateway may be gone.
 */

const [socket = "", dataDir = "", settings = ""] = process.argv.slice(2);
// The guard logs only about agents, and none starts before the agent host listens.
const write = (...parts: unknown[]) => host.warn(String(parts.at(-1)));
const guard = new AgentGuard({ ...(JSON.parse(settings) as HostGuardSettings), logger: { info: write, warn: write, error: write } });
installWorkGuard(guard);
const host: AgentHost = await runHost({
  socket,
  dataDir,
  isKept: false,
  guard: { permit: (until) => guard.permitUntil(until), hold: () => guard.permitUntil(PAST), end: () => void guard.end() },
});
process.stdout.write("listening\n");
