import type { AgentConfig } from "../../../generated/gateway/types.ts";
import { sizeText } from "../../core/config/sizes.ts";
import type { Isolation } from "../process/isolation.ts";

/** Maximum number of hosts that the paragraph names of one list. */
const MAX_HOSTS = 20;

/** Returns the paragraph from which an agent learns where its commands run. Empty if they run in no sandbox of this gateway. Pure. */
export function sandboxInstructions(entry: AgentConfig | undefined, isolation: Isolation | undefined): string {
  if (isolation === undefined || (entry?.runtime !== "acp" && entry?.runtime !== "ensemble")) return "";
  const { launcher, limits } = isolation;
  if (launcher.kind === "unavailable") return "";
  const absence = launcher.kind === "bubblewrap" ? "are not available" : "are usually not available";
  return [
    "Your commands run in a sandbox. Only the workspace, the home folder and /tmp are writable.",
    `sudo, apt and Docker ${absence}: install tools with npm -g, pip --user, uv tool, go install or cargo install, which puts them at the end of PATH.`,
    `The limits are ${sizeText(limits.memory)} of memory, which includes /tmp, and ${limits.processes} processes and threads.`,
    networkOf(isolation),
  ].join(" ");
}

function networkOf({ sharesNetwork, hosts, sessionHosts, grants }: Isolation): string {
  if (sharesNetwork) return "The network is that of the machine.";
  return (
    `The sandbox has its own localhost, and its network reaches ${inWords(sessionHosts ?? hosts)}. ` +
    (grants === undefined ? "" : "Members may have permitted further ones. ") +
    "Other connections close, or fail with status 403 or the TLS alert access denied. The user then sees how to permit the host."
  );
}

function inWords(entries: readonly string[]): string {
  const hosts = entries.filter((entry) => entry !== "none").map((entry) => entry.replace(/^public(?=:|$)/, "the public internet"));
  const rest = hosts.length > MAX_HOSTS ? ` and ${hosts.length - MAX_HOSTS} more` : "";
  return hosts.length === 0 ? "no other hosts" : `only ${hosts.slice(0, MAX_HOSTS).join(", ")}${rest}`;
}
