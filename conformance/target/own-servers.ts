import { fileURLToPath } from "node:url";
import { programFile } from "../../scripts/test/program.ts";
import { StartedTarget } from "./started-target.ts";

/** Command that starts a gateway. Like a node, it ends with the process that started it, however that ends. */
export const OWN_GATEWAY = [process.execPath, fileURLToPath(new URL("../../server/test/fixtures/serve-with-parent.js", import.meta.url))];
/** Command that starts a node of Concordance. */
export const OWN_CONCORDANCE = [
  process.execPath,
  fileURLToPath(new URL("../../concordance/serve.js", import.meta.url)),
  "--until-stdin-ends",
];
/** Script of the test agent. Most checks start it, and its bundle starts faster. */
export const OWN_AGENT = programFile("conformance/agent/main.ts");

/** Runs `work` with this project's own servers as the target, and ends them afterwards. */
export async function withOwnServers<T>(work: (target: StartedTarget) => Promise<T>): Promise<T> {
  const target = await StartedTarget.start({ gateway: OWN_GATEWAY, concordance: OWN_CONCORDANCE, agent: OWN_AGENT });
  try {
    return await work(target);
  } finally {
    await target.end();
  }
}
