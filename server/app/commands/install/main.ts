import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { parseArgs } from "node:util";
import { EXIT_FAILURE } from "../../bootstrap.ts";
import { installationOf, OWN_ROOT } from "../../versions/installation.ts";
import { explain } from "../command-failure.ts";
import { isReady } from "../upgrade/gateway.ts";
import { install } from "./install.ts";
import { expectSystemd, runProgram } from "./service.ts";

const READY_MS = 120_000;
const PAUSE_MS = 200;

// `diminuendo` has checked the arguments.
const { values, positionals } = parseArgs({
  options: { json: { type: "boolean" }, "without-caddy": { type: "boolean" } },
  allowPositionals: true,
});

// Caddy's user has to read its site.
process.umask(0o022);
try {
  expectSystemd();
  const publicUrl = new URL(positionals[0] ?? "").origin;
  const link = await install(
    { root: "/", run: runProgram, becomesReady, report: (progress) => process.stderr.write(`${progress}\n`) },
    { installation: installationOf(OWN_ROOT), templates: join(OWN_ROOT, "deploy"), publicUrl, usesCaddy: !values["without-caddy"] },
  );
  const text = link === null ? `Sign in at ${publicUrl}.` : `Open this link within 24 hours to become the first owner:\n  ${link}`;
  process.stdout.write(`${values.json ? JSON.stringify({ publicUrl, link }) : text}\n`);
} catch (error) {
  const { syscall, message } = error as NodeJS.ErrnoException;
  process.stderr.write(`${syscall === undefined ? explain(error) : `The installation has failed: ${message}.`}\n`);
  process.exitCode = EXIT_FAILURE;
}

async function becomesReady(url: string): Promise<boolean> {
  for (const timeout = AbortSignal.timeout(READY_MS); !timeout.aborted; await delay(PAUSE_MS)) {
    if (await isReady(url, timeout)) return true;
  }
  return false;
}
