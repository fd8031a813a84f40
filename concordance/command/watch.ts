import type { Change } from "#concordance-client";
import type { Run } from "./command.ts";
import { EXIT } from "./command.ts";
import { consistencyOf } from "./entries.ts";
import { withClient } from "./with-client.ts";

export const watch: Run = (line, terminal) =>
  withClient(line, async (client) => {
    const namespace = line.argument(0);
    const since = line.number("--since");
    const consistency = since === undefined ? consistencyOf(line) : "local";
    // A watch would wait indefinitely for the cluster. Fail at once if it cannot be reached.
    await client.status({ consistency });
    const watched = client.watch(namespace, { since, consistency });
    const end = () => watched.close();
    process.once("SIGINT", end);
    process.once("SIGTERM", end);
    await watched.opened;
    terminal.printError(`Watching ${namespace} after revision ${watched.revision}. Press Ctrl-C to stop.`);
    for await (const change of watched) await terminal.print(line.has("--json") ? JSON.stringify(change) : formatChange(change));
    return EXIT.DONE;
  });

function formatChange({ revision, op, namespace, key, value, version, updatedBy }: Change): string {
  const what = op === "set" ? ` ${JSON.stringify(value)}` : "";
  return `${revision} ${op} ${namespace} ${key}${what} (version ${version}, by ${updatedBy})`;
}
