import { parseArgs } from "node:util";
import { withoutLineEnds } from "../../../core/config/environment.ts";
import { readObjects } from "../../../core/config/objects.ts";
import { CommandFailure } from "../command-failure.ts";
import { backUp } from "./back-up.ts";
import { OUTSIDE_PARTS } from "./manifest.ts";
import { backupReport } from "./reports.ts";
import { locateData, runCommand } from "./run-command.ts";

// `diminuendo` has checked the arguments, and has set DATA_DIR.
const { values, positionals } = parseArgs({
  options: {
    json: { type: "boolean", default: false },
    "include-keys": { type: "boolean", default: false },
    "accept-loss": { type: "boolean", default: false },
    without: { type: "string", multiple: true, default: [] },
    "data-dir": { type: "string" },
  },
  allowPositionals: true,
});
const [file = ""] = positionals;
const env = withoutLineEnds(process.env);

await runCommand(values.json, "No archive was written.", async (signal) => {
  const data = await locateData(env, values["data-dir"]);
  const without = OUTSIDE_PARTS.filter((part) => values.without.includes(part));
  const problems: string[] = [];
  const bucket = without.includes("objects") ? null : readObjects({ ...env, MAX_FILE_QUOTA: "" }, problems).bucket;
  if (problems.length > 0) throw new CommandFailure(problems.join(" "));
  if (env["CONCORDANCE_URL"] && !without.includes("configuration")) {
    throw new CommandFailure(
      "The configuration is in the store at CONCORDANCE_URL. Back it up with `diminuendo concordance backup`, and pass --without configuration.",
    );
  }
  const keys = { includesKeys: values["include-keys"], keyVariable: env["ENCRYPTION_KEYS"] ?? "" };
  return backupReport(file, await backUp({ ...data, file, ...keys, without, bucket, acceptsLoss: values["accept-loss"], signal }));
});
