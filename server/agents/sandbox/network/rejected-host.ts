import { isIP } from "node:net";
import { type Endpoint, formatEndpoint } from "../../../../packages/network/endpoint.ts";
import { isLoopbackHost, isPrivateAddress, isPublicAddress } from "../../../../packages/network/public-address.ts";
import { HostRules } from "../../../core/security/host-rules.ts";
import type { AgentEvent } from "../../runtime/agent-runtime.ts";

const WEB_PORTS = [80, 443];

/** The list of hosts that applies to a session. */
export interface HostsSetting {
  readonly hosts: readonly string[];
  /** Whether the agent's entry sets it, in place of `SANDBOX_HOSTS`. */
  readonly hasOwnHosts?: boolean | undefined;
  /** The hosts to which an automation has restricted the session. */
  readonly sessionHosts?: readonly string[] | undefined;
}

/** The rules of a sandbox reject a destination. The message explains how it can be permitted. */
export class HostRejectedError extends Error {
  override readonly name = "HostRejectedError";
  readonly endpoint: Endpoint;
  readonly notice: Extract<AgentEvent, { type: "agent.notice" }>;

  /**
   * @param address the address that was rejected; undefined if the name was
   * @param isGrantable whether a host grant would permit the destination
   */
  constructor(setting: HostsSetting, endpoint: Endpoint, address?: string, isGrantable = false) {
    const host = formatEndpoint(endpoint);
    const title = `A connection to ${host} was rejected by the sandbox.`;
    const entry = entryFor(endpoint, address);
    const advice = isBeyondSession(setting, endpoint, address)
      ? `The session is restricted to the hosts of its automation. To permit it in later runs, add ${entry} to policy.hosts.`
      : `The operator can permit it ${remedy(setting, entry)}`;
    const grant = `A member with host:grant can permit it under "Permitted hosts" in the session's menu, or with: diminuendo hosts permit SESSION ${host}`;
    const description = cautionFor(address) + (isGrantable ? grant : advice);
    super(`${title} ${description}`);
    this.endpoint = endpoint;
    this.notice = {
      type: "agent.notice",
      severity: "warning",
      code: "HOST_NOT_PERMITTED",
      host,
      title,
      description,
      ...(isGrantable && { isGrantable }),
    };
  }
}

function isBeyondSession({ sessionHosts }: HostsSetting, endpoint: Endpoint, address: string | undefined): boolean {
  if (sessionHosts === undefined) return false;
  const rules = new HostRules(sessionHosts);
  return !(address === undefined ? rules.permitsName(endpoint) : rules.permitsAddress(endpoint, address));
}

/** Returns the narrowest entry that permits a destination. */
function entryFor({ host, port }: Endpoint, address: string | undefined): string {
  if (address === undefined) return WEB_PORTS.includes(port) ? host : formatEndpoint({ host, port });
  const isNameEnough = isIP(host) !== 0 || isLoopbackHost(host) || isPublicAddress(address) || isPrivateAddress(address);
  return formatEndpoint({ host: isNameEnough ? host : address, port });
}

/** Shows a whole value only if it reveals no other host of the operator. */
function remedy({ hosts, hasOwnHosts }: HostsSetting, entry: string): string {
  const kept = hosts.filter((each) => each !== "none");
  const isShort = kept.every((each) => each === "public");
  if (!hasOwnHosts) return isShort ? `with SANDBOX_HOSTS=${[...kept, entry].join(",")}` : `by adding ${entry} to SANDBOX_HOSTS.`;
  const how = isShort ? `with ${JSON.stringify([...kept, entry])} as` : `by adding "${entry}" to`;
  return `${how} sandbox.hosts of the agent's entry, which replaces SANDBOX_HOSTS.`;
}

function cautionFor(address: string | undefined): string {
  if (address === undefined || isPublicAddress(address)) return "";
  if (isLoopbackHost(address)) return "It leads to the gateway's machine. ";
  return isPrivateAddress(address) ? "It is in a private network. " : "It is a reserved address, at which clouds may serve credentials. ";
}
