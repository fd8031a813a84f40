#!/usr/bin/env node
import { spawn } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import module from "node:module";
import { fileURLToPath } from "node:url";

/*
 * The command of the package, also started by editors. It is plain JavaScript that runs on old versions of Node.js, so that it
 * can report them, or switch to the Node.js that `npm ci` has installed in a checkout.
 */

/** Programs that parse their own arguments. All other commands are in `clients/cli/main`. */
const PROGRAMS = new Map([
  ["chat", "clients/cli/chat"],
  ["acp", "clients/cli/acp/main"],
  ["concordance", "concordance/main"],
]);
/** JavaScript also in a checkout, so that the gateway does not keep the type stripper in memory. */
const GATEWAY = "server/serve";
/** The program that opens a repository. It is part of the gateway's bundle. */
const OPEN = "server/app/commands/open/main";

const ROOT = new URL("../../", import.meta.url);
/** A checkout runs the TypeScript sources. A package runs compiled files, as Node.js runs no TypeScript below node_modules. */
const IS_CHECKOUT = existsSync(new URL("clients/cli/chat.ts", ROOT));
const MIN_NODE = 26;
const OWN_NODE = fileURLToPath(new URL("node_modules/node/bin/node", ROOT));
const PASSED_ON = ["SIGINT", "SIGTERM", "SIGHUP", "SIGUSR2"];
const EXIT_FAILURE = 1;

const words = process.argv.slice(2);
const [name, ...args] = words;

if (name === "--version") console.log(JSON.parse(readFileSync(new URL("package.json", ROOT), "utf8")).version);
else if (Number.parseInt(process.versions.node, 10) < MIN_NODE) runElsewhere();
// Without the code of the other commands, the gateway starts faster and takes less memory.
else if (name === "start" && args.length === 0) await run(GATEWAY);
else if (PROGRAMS.has(name)) await run(PROGRAMS.get(name), args);
else await runCommand();

async function runCommand() {
  const { next } = await run("clients/cli/main", words);
  if (next !== null) await run(next, args);
}

async function run(program, args = []) {
  module.enableCompileCache();
  const url = await urlOf(program);
  process.argv = [process.execPath, fileURLToPath(url), ...args];
  return import(url.href);
}

async function urlOf(program) {
  const folder = program.startsWith("clients/cli/") ? "clients/cli/dist/" : program === OPEN ? "server/dist/" : null;
  if (folder !== null) {
    const bundle = new URL(IS_CHECKOUT ? folder : `dist/${folder}`, ROOT);
    // A package has the command line only as a bundle. A checkout uses its own while the sources are unchanged.
    if (!IS_CHECKOUT || (await import("../../packages/bundle/bundle.js")).isCurrent(bundle)) return new URL(`${program}.js`, bundle);
  }
  return new URL(IS_CHECKOUT ? `${program}.${program === GATEWAY ? "js" : "ts"}` : `dist/${program}.js`, ROOT);
}

function runElsewhere() {
  if (!IS_CHECKOUT || !existsSync(OWN_NODE)) {
    const remedy = IS_CHECKOUT ? "npm ci in its folder installs one." : "Put a newer one first in your PATH.";
    console.error(`diminuendo needs Node.js ${MIN_NODE} or newer, and this is ${process.version}. ${remedy}`);
    process.exitCode = EXIT_FAILURE;
    return;
  }
  const child = spawn(OWN_NODE, [fileURLToPath(import.meta.url), ...words], { stdio: "inherit" });
  for (const signal of PASSED_ON) process.on(signal, () => child.kill(signal));
  child.once("error", (error) => {
    console.error(`diminuendo cannot start ${OWN_NODE}: ${error.message}`);
    process.exit(EXIT_FAILURE);
  });
  child.once("exit", (code, signal) => {
    if (signal === null) process.exit(code ?? EXIT_FAILURE);
    process.removeAllListeners(signal);
    process.kill(process.pid, signal);
  });
}
