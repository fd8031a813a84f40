import { statSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { RUNNER } from "../../agents/sandbox/runner/program-paths.ts";
import type { Dependency } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { OWN_ROOT } from "./installation.ts";

/** Returns files of which npm and builds replace at least one. */
function ownFiles(): string[] {
  const library = createRequire(import.meta.url).resolve("better-sqlite3");
  return [fileURLToPath(import.meta.url), RUNNER, library, join(OWN_ROOT, "package.json")];
}

/** Returns a function that lists a failed dependency once the gateway's files were replaced, because it loads many on first use. */
export function watchFiles(paths: readonly string[] = ownFiles()): () => Dependency[] {
  const stamps = () => paths.map(stampOf).join();
  const atStart = stamps();
  const check = async () => {
    throw new GatewayError("SHUTTING_DOWN", "The gateway's files were replaced. Complete the installation, and run `diminuendo restart`.");
  };
  return () => (stamps() === atStart ? [] : [{ name: "installation", required: true, check }]);
}

function stampOf(path: string): string {
  try {
    const { size, mtimeMs } = statSync(path);
    return `${size} ${mtimeMs}`;
  } catch {
    return "";
  }
}
