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
const MIN_NODE = 26;
const OWN_NODE = fileURLToPath(new URL("../node_modules/node/bin/node", import.meta.url));

if (Number.parseInt(process.versions.node, 10) >= MIN_NODE) {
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
  const remedy = IS_CHECKOUT ? "npm ci in its folder installs one." : "Put a newer one first in your PATH.";
  console.error(`diminuendo-conformance needs Node.js ${MIN_NODE} or newer, and this is ${process.version}. ${remedy}`);
  process.exitCode = 1;
}
