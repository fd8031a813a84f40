import { parseArgs } from "node:util";
import { EXIT_FAILURE } from "../../bootstrap.ts";
import { CommandFailure, explain } from "../command-failure.ts";
import type { OperatorRequest, Outcome } from "./commands.ts";
import { COMMANDS } from "./commands.ts";
import { openHost } from "./host.ts";

// `diminuendo` has checked the arguments, and has set DATA_DIR.
const { values, positionals } = parseArgs({
  options: { json: { type: "boolean", default: false }, tenant: { type: "string" }, "data-dir": { type: "string" } },
  allowPositionals: true,
});
const words = positionals[0] === "domains" ? 2 : 1;
const request = { name: positionals.slice(0, words).join(" "), argument: positionals[words] ?? "", tenantId: values.tenant ?? null };
try {
  const { text, notice, json } = await run(request);
  if (values.json) process.stdout.write(`${JSON.stringify(json, null, 2)}\n`);
  else {
    if (notice !== "") process.stderr.write(`${notice}\n`);
    if (text !== "") process.stdout.write(`${text}\n`);
  }
} catch (error) {
  process.stderr.write(`${explain(error)}\n`);
  process.exitCode = EXIT_FAILURE;
}

async function run(request: OperatorRequest): Promise<Outcome> {
  if (process.env["DATABASE_URL"]) return (await import("./in-cluster.ts")).runInCluster(process.env, request);
  const command = COMMANDS.get(request.name);
  if (command === undefined)
    throw new CommandFailure("This command is for a cluster. Set DATABASE_URL, and OBJECTS_URL or FILES_DIR, as its gateways have them.");
  const host = openHost(process.env["DATA_DIR"] || "./data");
  const outcome = await command(host, request);
  host.close();
  return outcome;
}
