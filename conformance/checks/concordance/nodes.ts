import type { CheckContext } from "../../runner/check-context.ts";

/** Numbers of the nodes in a cluster of three. */
export const NODES = [1, 2, 3];

/** Returns the current leader and followers. */
export async function currentRoles(context: CheckContext): Promise<{ leader: number; followers: number[] }> {
  const url = await context.servers.url("concordance", "leader");
  const urls = await Promise.all(NODES.map((node) => context.servers.url("concordance", node)));
  const leader = urls.indexOf(url) + 1;
  return { leader, followers: NODES.filter((node) => node !== leader) };
}
