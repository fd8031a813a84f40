import { statfs } from "node:fs/promises";
import { recordInstallation } from "../agents/sandbox/policy/earlier-installation.ts";
import { SandboxPolicy } from "../agents/sandbox/policy/sandbox-policy.ts";
import { testSandboxSupport } from "../agents/sandbox/policy/sandbox-support.ts";
import type { Core } from "./core.ts";
import { hiddenPaths } from "./hidden-paths.ts";

/** Builds the sandbox policy of a gateway whose data is open. */
export async function openSandboxPolicy({ config, storage: { layout } }: Core): Promise<SandboxPolicy> {
  const [support, hidden, { blocks, bsize }, hasEarlierData] = await Promise.all([
    testSandboxSupport(config.sandbox),
    hiddenPaths(config),
    statfs(layout.files),
    recordInstallation(layout),
  ]);
  return new SandboxPolicy({ config: config.sandbox, support, hidden, diskSize: blocks * bsize, hasEarlierData });
}
