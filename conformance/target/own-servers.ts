import { fileURLToPath } from "node:url";
import { StartedTarget } from "./started-target.ts";

// Both end with the process that started them, however that ends.
const GATEWAY = [fileURLToPath(new URL("../../server/test/fixtures/serve-with-parent.js", import.meta.url))];
/** Command that starts a node of Concordance. */
export const OWN_CONCORDANCE = [
  process.execPath,
  fileURLToPath(new URL("../../concordance/serve.js", import.meta.url)),
  "--until-stdin-ends",
];

/** Runs `work` with this project's own servers as the target, and ends them afterwards. */
export async function withOwnServers<T>(work: (target: StartedTarget) => Promise<T>): Promise<T> {
  const target = await StartedTarget.start({ gateway: [process.execPath, ...GATEWAY], concordance: OWN_CONCORDANCE });
  try {
    return await work(target);
  } finally {
    await target.end();
  }
}
