import { join } from "node:path";
import { orElse } from "../../../server/agents/process/process-table.ts";
import { readTree } from "../../../server/agents/sandbox/limits/process-tree.ts";
import { CHECKOUT, startGateway } from "../gateway-process.ts";
import { inTemporaryFolder } from "../processes.ts";
import { BASELINE } from "./settings.ts";

/** This checkout, followed by that of the baseline if it is measured. */
export const CHECKOUTS = BASELINE === undefined ? [CHECKOUT] : [CHECKOUT, BASELINE];

/** A gateway under measurement. */
export interface MeasuredGateway {
  pid: number;
  port: number;
  dataDir: string;
  /** Time at which the process was started, as of `performance.now()`. */
  startedAt: number;
  /** Shuts down gracefully, and kills the processes that remain, such as the agent host. */
  stop(): Promise<void>;
}

/** Runs a measurement with a gateway that has an empty data folder, no sandbox, and otherwise the default settings. */
export function withGateway<T>(
  checkout: string,
  measure: (gateway: MeasuredGateway) => Promise<T>,
  environment: Record<string, string> = {},
): Promise<T> {
  return inTemporaryFolder(async (folder) => {
    const dataDir = join(folder, "data");
    const env = { HOME: folder, HOST: "127.0.0.1", SANDBOX: "off", LOG_LEVEL: "info", ...environment };
    const startedAt = performance.now();
    const { child, port, end } = await startGateway(dataDir, 0, env, checkout);
    // Discard the log, which would fill the pipe.
    child.stdout?.resume();
    const pid = Number(child.pid);
    const stop = async () => {
      if (child.exitCode !== null || child.signalCode !== null) return;
      const [, ...descendants] = await readTree(pid, Number.POSITIVE_INFINITY);
      await end("SIGTERM");
      for (const descendant of descendants) orElse(() => process.kill(descendant.pid, "SIGKILL"), false);
    };
    return measure({ pid, port, dataDir, startedAt, stop }).finally(stop);
  });
}
