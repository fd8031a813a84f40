import { existsSync, mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { delimiter, join, resolve } from "node:path";
import { inject } from "vitest";
import { ROOT } from "../build/bundles.ts";
import { findPrograms } from "./find-programs.ts";

/*
 * Runs before each file of `npm test`, and gives it the same user on every machine: one with a new home, without personal settings
 * of git, and with the standard utilities. The gateway and its agents obey the user's hooks, signing and ignore rules,
 * so these would fail tests.
 */

/** Utilities that every system with git has, and that git's own scripts use in part. Any other program is a need; see `needs.ts`. */
const UTILITIES =
  `base64 basename cat chmod cksum cmp cp cut dirname echo env expr false find grep gzip head ln ls mkdir mkfifo mv printf readlink rm
  rmdir sed seq sleep sort tail tar tee touch tr true truncate uname wc xargs`.split(/\s+/);
const SYSTEM_PATH = ["/usr/bin", "/bin"].join(delimiter);

const folder = join(inject("runFolder"), `user-${process.pid}`);
const home = join(folder, "home");
mkdirSync(home, { recursive: true });
// Tests list the files of the checkout, which may belong to another user.
writeFileSync(join(home, ".gitconfig"), `[safe]\ndirectory = ${JSON.stringify(resolve(ROOT))}\n`);
process.env["HOME"] = home;
for (const name of Object.keys(process.env)) if (/^(GIT_|XDG_\w+_HOME$)/.test(name)) delete process.env[name];
process.env["GIT_CONFIG_NOSYSTEM"] = "1";
addUtilities(join(folder, "bin"));

/** Links the utilities that the `PATH` lacks. Adding the system's folders instead would hide the needs that a test has not declared. */
function addUtilities(bin: string): void {
  const missing = UTILITIES.filter((name) => findPrograms(name).length === 0);
  if (missing.length === 0) return;
  if (!existsSync(bin)) {
    mkdirSync(bin);
    for (const name of missing) for (const file of findPrograms(name, SYSTEM_PATH).slice(0, 1)) symlinkSync(file, join(bin, name));
  }
  process.env["PATH"] += delimiter + bin;
}
