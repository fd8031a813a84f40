#!/usr/bin/env node
import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";

/*
 * The command of the suite. It is plain JavaScript that old versions of Node.js can run, so that it can report them, or hand
 * over to the Node.js that `npm ci` has installed in a checkout.
 */

/** The suite in a checkout, in its own package, and in the package of the whole project. */
const PROGRAMS = ["./main.ts", "./dist/conformance/main.js", "../dist/conformance/main.js"].map((path) => new URL(path, import.meta.url));
const PROGRAM = PROGRAMS.find((url) => existsSync(url)) ?? PROGRAMS[0];
const IS_CHECKOUT = PROGRAM === PROGRAMS[0];
/** The oldest version that runs the suite, as major and minor number. */
const NEEDED = IS_CHECKOUT ? [24, 0] : [22, 13];
const OWN_NODE = fileURLToPath(new URL("../node_modules/node/bin/node", import.meta.url));

const [major, minor] = process.versions.node.split(".").map(Number);
if (major > NEEDED[0] || (major === NEEDED[0] && minor >= NEEDED[1])) {
  process.argv.splice(1, 1, fileURLToPath(PROGRAM));
  await import(PROGRAM.href);
} else if (IS_CHECKOUT && existsSync(OWN_NODE)) {
  const child = spawn(OWN_NODE, [fileURLToPath(PROGRAM), ...process.argv.slice(2)], { stdio: "inherit" });
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => child.kill(signal));
  child.once("exit", (code, signal) => {
    if (signal === null) process.exit(code ?? 1);
    process.removeAllListeners(signal);
    process.kill(process.pid, signal);
  });
} else {
  const needed = NEEDED[1] === 0 ? NEEDED[0] : NEEDED.join(".");
  const remedy = IS_CHECKOUT ? "npm ci in its folder installs one." : "Put a newer one first in your PATH.";
  console.error(`diminuendo-conformance needs Node.js ${needed} or newer, and this is ${process.version}. ${remedy}`);
  process.exitCode = 1;
}
