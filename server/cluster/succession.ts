import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { ClusterConfig } from "../core/config/cluster.ts";
import { GATEWAY_FILE } from "../core/storage/data-folder/layout.ts";
import type { Claim } from "../core/util/gateways.ts";
import { nullIfMissing } from "../files/workspace/workspace-path.ts";
import type { HostLink } from "../sessions/hosting/host-link.ts";
import { HostSockets } from "../sessions/hosting/host-sockets.ts";
import type { Query } from "./database/database.ts";
import { GuardedHosts } from "./guard/guarded-hosts.ts";
import { hostMarker, killProcessesOf } from "./guard/guarded-processes.ts";
import { mayContinue } from "./membership/failure-detector.ts";
import type { Membership } from "./membership/membership.ts";
import { claimedSessionId, sessionKey } from "./sessions/session-ownership.ts";

export interface SuccessionOptions {
  readonly id: string;
  readonly config: ClusterConfig;
  readonly dataDir: string;
  readonly query: Query;
  readonly membership: Membership;
}

/** The things that a gateway has from the last one on its data folder. */
export interface InheritedState {
  readonly hosts: GuardedHosts;
  /** Of the sessions that have an agent or processes in an agent host. */
  readonly claims: readonly Claim[];
}

/** Returns the ID of the last gateway of a data folder. */
export async function readFormerId(dataDir: string): Promise<string | undefined> {
  return (await readFile(join(dataDir, GATEWAY_FILE), "utf8").catch(nullIfMissing))?.trim();
}

/**
 * Declares the last gateway of this data folder gone without waiting: the lock of the folder proves that its process has ended. Keeps its
 * agents that live in hosts, unless another gateway has declared it gone first. Ends all others.
 */
export async function succeedFormer({ id, config, dataDir, query, membership }: SuccessionOptions): Promise<InheritedState> {
  const file = join(dataDir, GATEWAY_FILE);
  const formerId = (await readFormerId(dataDir)) ?? id;
  // Its guard may have been killed with it.
  if (formerId !== id) killProcessesOf(formerId);
  const formerLineage = await lineageOf(query, formerId);
  const sockets = new HostSockets(dataDir);
  const links = await holdHosts(sockets, formerLineage);
  try {
    const keys = [...new Set([...links.values()].flatMap(hostedWork).map(({ sessionId }) => sessionKey(sessionId)))];
    // Kills also the agent hosts that have lost their socket.
    const spared = keys.length === 0 ? [] : [...links.keys()].map((name) => hostMarker(formerLineage, name));
    if (formerId !== id) killProcessesOf(hostMarker(formerLineage), spared);
    if (formerId !== id) await membership.succeed(formerId, keys);
    await writeFile(file, `${id}\n`);
    const claims = await query<Claim>('SELECT key, tenant_id AS "tenantId" FROM claims WHERE owner = $1', [id]);
    const owned = new Set(claims.map(claimedSessionId));
    for (const [name, link] of links) {
      if (mayContinue(hostedWork(link), owned)) {
        for (const sessionId of link.former.keys()) if (!owned.has(sessionId)) link.discard(sessionId);
        continue;
      }
      links.delete(name);
      link.send({ type: "end" });
      killProcessesOf(hostMarker(formerLineage, name));
      await sockets.remove(name);
    }
    return { hosts: new GuardedHosts({ ...config, sockets, membership, lineage: await lineageOf(query, id), inherited: links }), claims };
  } catch (error) {
    for (const link of links.values()) link.leave();
    throw error;
  }
}

/** Returns an item for each agent of a host, and for each session with processes. */
function hostedWork({ former, processes }: HostLink): { sessionId: string; isRunning?: boolean }[] {
  return [...former.values(), ...processes.sessions.values()];
}

/** Connects to the agent hosts, which then hold their agents. Kills the agents of those that do not answer. */
async function holdHosts(sockets: HostSockets, lineage: string): Promise<Map<string, HostLink>> {
  const links = new Map<string, HostLink>();
  const hold = async (name: string) => {
    const link = await sockets.open(name);
    if (link === null) killProcessesOf(hostMarker(lineage, name));
    else links.set(name, link);
  };
  await Promise.all((await sockets.names()).map(hold));
  return links;
}

async function lineageOf(query: Query, id: string): Promise<string> {
  const [row] = await query<{ lineage: string }>("SELECT lineage FROM gateways WHERE id::text = $1", [id]);
  return row?.lineage ?? id;
}
