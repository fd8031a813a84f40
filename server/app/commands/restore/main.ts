import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { withoutLineEnds } from "../../../core/config/environment.ts";
import { KEY_VARIABLE_FILE } from "../../../core/storage/data-folder/folder-rules.ts";
import { readArchive } from "../backup/archive-reader.ts";
import { checkReport, restoreReport } from "../backup/reports.ts";
import { restore } from "../backup/restore.ts";
import { locateData, runCommand } from "../backup/run-command.ts";
import { CommandFailure } from "../command-failure.ts";
import { confineTemporaryFiles } from "../temporary-files.ts";

// `diminuendo` has checked the arguments, and has set DATA_DIR.
const { values, positionals } = parseArgs({
  options: {
    json: { type: "boolean", default: false },
    replace: { type: "boolean", default: false },
    check: { type: "boolean", default: false },
    "data-dir": { type: "string" },
  },
  allowPositionals: true,
});
const [file = ""] = positionals;

await runCommand(values.json, "Nothing was restored.", async (signal) => {
  // The archive is read twice, which a pipe does not permit.
  if (!statSync(file, { throwIfNoEntry: false })?.isFile()) throw new CommandFailure(`There is no file ${file}.`);
  if (values.check) return checkReport(file, await readArchive(file, signal));
  const data = await locateData(withoutLineEnds(process.env), values["data-dir"]);
  if (data.transfer) confineTemporaryFiles();
  const restored = await restore({ ...data, file, replaces: values.replace, signal });
  return restoreReport(data, restored, existsSync(join(data.dataDir, KEY_VARIABLE_FILE)));
});
