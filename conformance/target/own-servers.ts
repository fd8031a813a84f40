import { fileURLToPath } from "node:url";
import { StartedTarget } from "./started-target.ts";

/** Command that starts a gateway. Like a node, it ends with the process that started it, however that ends. */
export const OWN_GATEWAY = [process.execPath, fileURLToPath(new URL("../../server/test/fixtures/serve-with-parent.js", import.meta.url))];
/** Command that starts a node of Concordance. */
export const OWN_CONCORDANCE = [
  process.execPath,
  fileURLToPath(new URL("../../concordance/serve.js", import.meta.url)),
  "--until-stdin-ends",
];

/** Runs `work` with this project's own servers as the target, and ends them afterwards. */
export async function withOwnServers<T>(work: (target: StartedTarget) => Promise<T>): Promise<T> {
  const target = await StartedTarget.start({ gateway: OWN_GATEWAY, concordance: OWN_CONCORDANCE });
  try {
    return await work(target);
  } finally {
    await target.end();
  }
}
