import { runHost } from "../../../sessions/hosting/host-process.ts";
import { keptSocket } from "../../../sessions/hosting/host-sockets.ts";
import { EXIT_FAILURE, exitUnlessWritable } from "../../bootstrap.ts";

if (process.env["DATABASE_URL"]) {
  process.stderr.write(
    "A gateway of a cluster starts its agent hosts itself, because it must be able to kill them. Do not run this command with DATABASE_URL.\n",
  );
  process.exit(EXIT_FAILURE);
}
// `diminuendo` has checked the arguments, and has set DATA_DIR.
const dataDir = process.env["DATA_DIR"] || "./data";
exitUnlessWritable("DATA_DIR", dataDir);
process.report.excludeEnv = true;
await runHost({ socket: await keptSocket(dataDir), dataDir, isKept: true });
process.stdout.write("The agent host is ready. Gateways on this data folder start their agents in it.\n");
