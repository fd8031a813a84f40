import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";

/** Folder of this package. */
export const HERE = fileURLToPath(new URL("../", import.meta.url));
/** Folder of the generated documents. */
export const GENERATED = fileURLToPath(new URL("../../../generated/", import.meta.url));
/** Options of Node.js for a tool that validates with Ajv. */
export const QUICK_AJV = ["--import", new URL("quick-ajv.js", import.meta.url).href];

export interface Outcome {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs a script of an installed package, or of this package, until it exits. @param args arguments of Node.js */
export function runScript(...args: readonly string[]): Promise<Outcome> {
  const env = { ...process.env, REDOCLY_TELEMETRY: "off", REDOCLY_SUPPRESS_UPDATE_NOTICE: "true", NO_COLOR: "1" };
  return new Promise((resolve, reject) => {
    execFile(process.execPath, args, { cwd: HERE, env, maxBuffer: 2 ** 26 }, (error, stdout, stderr) => {
      if (error !== null && typeof error.code !== "number") reject(error);
      else resolve({ code: (error?.code as number | undefined) ?? 0, stdout, stderr });
    });
  });
}
