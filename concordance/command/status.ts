import type { ClusterStatus, ConcordanceClient } from "#concordance-client";
import { directFetchTrusting } from "../../packages/network/fetch.ts";
import type { Run } from "./command.ts";
import { EXIT } from "./command.ts";
import type { CommandLine } from "./command-line.ts";
import { clusterView, statusTable } from "./status-view.ts";
import { authoritiesOf, withClient } from "./with-client.ts";

/** Timeout for the status of a node, in ms. A busy leader that misses it is reported as no leader. */
const ASK_MS = 5000;

export const status: Run = async (line, terminal) => {
  const view = await withClient(line, async (client) => {
    const asked = await client.status();
    return clusterView(asked, await Promise.all(asked.members.map(({ address }) => ask(address, client, line))));
  });
  if (line.has("--json")) await terminal.print(JSON.stringify(view));
  else await terminal.print(statusTable(view, (style, text) => terminal.styled(style, text)));
  if (view.leader !== null) return EXIT.DONE;
  terminal.printError("The cluster has no leader.");
  return EXIT.REJECTED;
};

/** Returns the status reported by a node, or null if it does not respond. */
async function ask(address: string, client: ConcordanceClient, line: CommandLine): Promise<ClusterStatus | null> {
  try {
    const response = await directFetchTrusting(authoritiesOf(line))(`${client.urlOf(address)}/api/v1/cluster/status`, {
      headers: { authorization: `Bearer ${line.apiKey}` },
      signal: AbortSignal.timeout(ASK_MS),
    });
    return response.ok ? ((await response.json()) as ClusterStatus) : null;
  } catch {
    return null;
  }
}
