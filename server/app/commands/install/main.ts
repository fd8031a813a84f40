import { join } from "node:path";
import { parseArgs } from "node:util";
import { EXIT_FAILURE } from "../../bootstrap.ts";
import { installationOf, OWN_ROOT } from "../../versions/installation.ts";
import { explain } from "../command-failure.ts";
import { becomesReady } from "../upgrade/gateway.ts";
import { install } from "./install.ts";
import { expectSystemd, runProgram } from "./service.ts";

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
    {
      root: "/",
      run: runProgram,
      becomesReady: (url) => becomesReady(() => url),
      report: (progress) => process.stderr.write(`${progress}\n`),
    },
    { installation: installationOf(OWN_ROOT), templates: join(OWN_ROOT, "deploy"), publicUrl, usesCaddy: !values["without-caddy"] },
  );
  const text = link === null ? `Sign in at ${publicUrl}.` : `Open this link within 24 hours to become the first owner:\n  ${link}`;
  process.stdout.write(`${values.json ? JSON.stringify({ publicUrl, link }) : text}\n`);
} catch (error) {
  const { syscall, message } = error as NodeJS.ErrnoException;
  process.stderr.write(`${syscall === undefined ? explain(error) : `The installation has failed: ${message}.`}\n`);
  process.exitCode = EXIT_FAILURE;
}
