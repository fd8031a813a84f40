import { basename, dirname, join } from "node:path";

/** Further folders of version managers, relative to the folder that contains their `bin`. */
const TOOLCHAINS = new Map([
  [".cargo", "../.rustup"],
  [".volta", "tools"],
  [".sdkman", "candidates"],
]);

/** Returns the folders with the toolchains that the programs in a version manager's `bin` start. Pure. */
export function toolchainsOf(folder: string): string[] {
  const toolchains = TOOLCHAINS.get(basename(dirname(folder)));
  return toolchains === undefined ? [] : [join(dirname(folder), toolchains)];
}
