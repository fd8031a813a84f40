import { appendFile, readFile } from "node:fs/promises";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { loadChecks } from "../../../conformance/checks/load-checks.ts";
import { outcomeText, summaryText } from "../../../conformance/runner/reports.ts";
import { requireMatches, UnknownCheck } from "../../../conformance/runner/select-checks.ts";
import { readSpec } from "../../../conformance/spec/spec.ts";
import { TemporaryFolder } from "../../../conformance/target/cleanup.ts";
import { startS3Server } from "../../../server/files/uploads/testing/s3-server.ts";
import { Postgres } from "../postgres.ts";
import { runOnCluster } from "./run-on-cluster.ts";

const USAGE = `Runs the conformance suite with each connection to another of three gateways, then again while they are replaced one by one.

npm run conformance:cluster -- [--workers] [--only PATTERN]... [--steady | --replaced]

  --workers       checks a front with three workers, which share a bucket and no folder. Needs Linux and SeaweedFS
  --only PATTERN  selects checks, as for npm run conformance
  --steady        runs only the first pass
  --replaced      runs only the second pass

TAKEOVER_TIME is 600000 unless you set it, so that gateways are not declared gone on a busy machine.
`;

const flag = { type: "boolean", default: false } as const;
const { values } = parseArgs({
  options: { only: { type: "string", multiple: true, default: [] }, workers: flag, steady: flag, replaced: flag, help: flag },
});
const print = (text: string) => void process.stdout.write(`${text}\n`);

if (values.help) {
  print(USAGE);
} else if (await hasUnknownPattern()) {
  process.exitCode = 2;
} else {
  // Exit through `process.exit`, so that its handlers end the servers.
  for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, () => process.exit(1));
  const s3Server = values.workers ? await startS3Server() : undefined;
  const gateways = values.workers ? "A front and three workers" : "Three gateways";
  const [spec, postgres, folder] = await Promise.all([readSpec(), Postgres.start({ isDurable: false }), TemporaryFolder.make("cluster")]);
  const pass = async (title: string, replacements?: string) => {
    print(`\n${title}\n`);
    const results = await runOnCluster({
      spec,
      postgresUrl: postgres.url(),
      objectsUrl: await s3Server?.newBucketUrl(),
      only: values.only,
      takeoverTime: process.env["TAKEOVER_TIME"],
      ...(replacements === undefined ? {} : { replacements }),
      onResult: (result) => print(outcomeText(spec, result)),
      onRepeat: ({ check, what }) => print(`↻ ${check.id} has met a drain, and runs again: ${what}`),
    });
    print(results.length === 0 ? "No check matches --only." : summaryText(spec, results));
    if (results.length === 0 || results.some(({ isFailure, status }) => isFailure || status === "missing")) process.exitCode = 1;
  };
  try {
    if (values.steady || !values.replaced) await pass(gateways);
    if (values.replaced || !values.steady) {
      const replacements = join(folder.path, "replacements");
      await appendFile(replacements, "");
      await pass(`${gateways} that are replaced one by one`, replacements);
      const exits = (await readFile(replacements, "utf8")).split("\n").filter(Boolean);
      const failed = exits.filter((line) => !line.startsWith("0 "));
      print([`${exits.length} gateways replaced, ${failed.length} of them exited with an error`, ...failed].join("\n"));
      // A few selected checks can end before the first replacement.
      if (failed.length > 0 || (exits.length === 0 && values.only.length === 0)) process.exitCode = 1;
    }
  } finally {
    await Promise.all([postgres.stop(), s3Server?.stop(), folder.remove()]);
  }
}

/** Reports patterns of `--only` that match no check, before any server starts. */
async function hasUnknownPattern(): Promise<boolean> {
  try {
    requireMatches(await loadChecks(), values.only);
    return false;
  } catch (error) {
    if (!(error instanceof UnknownCheck)) throw error;
    console.error(error.message);
    return true;
  }
}
