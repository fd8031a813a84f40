import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";

export const RUNNER = fileURLToPath(new URL("./runner.mjs", import.meta.url));
/** The runner with the module that it loads. */
export const RUNNER_FILES = [RUNNER, fileURLToPath(new URL("../../process/spawn-program.mjs", import.meta.url))];
/** The runner mostly copies bytes. These options of Node.js save memory and threads. */
export const RUNNER_OPTIONS = ["--max-semi-space-size=1", "--v8-pool-size=1"];

export const PTY_PROGRAM = fileURLToPath(new URL("./pty-program.mjs", import.meta.url));

/** Paths of the libraries that the program loads. Each is one file. */
export interface PtyLibraries {
  readonly addon: string;
  readonly screen: string;
  readonly serializer: string;
}

/** Returns null if the addon is not installed for this platform. */
export function ptyLibraries(): PtyLibraries | null {
  const { resolve } = createRequire(import.meta.url);
  try {
    return {
      addon: createRequire(resolve("@lydell/node-pty")).resolve(`@lydell/node-pty-${process.platform}-${process.arch}/pty.node`),
      screen: resolve("@xterm/headless"),
      serializer: resolve("@xterm/addon-serialize"),
    };
  } catch {
    return null;
  }
}

/** Returns the files that a sandbox needs for terminals. */
export function ptyFiles(): string[] {
  const libraries = ptyLibraries();
  return libraries === null ? [] : [PTY_PROGRAM, libraries.addon, libraries.screen, libraries.serializer];
}
