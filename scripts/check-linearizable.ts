import { parseArgs } from "node:util";
import { checkText } from "../concordance/simulation/linearizability/check-file.ts";
import { BadHistory } from "../concordance/simulation/linearizability/history.ts";
import { readText, TextFileError } from "../packages/text-files/decode-text.ts";

const USAGE = `Usage: npm run check:linearizable -- [--seconds N] FILE…

Checks whether the history in each file is linearizable. A file contains operations of Concordance as JSON Lines, or a Jepsen
log of a register; concordance/simulation/linearizability/README.md describes both formats.

  --seconds N   time limit per file (60)

Exit code: 0 if all histories are linearizable, 1 if one is not, 2 if a file cannot be read, 3 if a check timed out.
`;

const EXIT_CODES = { linearizable: 0, "not linearizable": 1, undecided: 3, unreadable: 2 };
/** Outcomes by precedence. The first one that occurs determines the exit code. */
const WEIGHTIEST_FIRST = ["not linearizable", "unreadable", "undecided", "linearizable"] as const;

type Outcome = (typeof WEIGHTIEST_FIRST)[number];

async function checkFile(path: string, timeoutMs: number): Promise<Outcome> {
  try {
    const { verdict, detail, operations } = checkText(await readText(path), { timeoutMs });
    console.log(`${path}: ${verdict} (${operations} operations)`);
    if (detail !== undefined) console.log(detail.replaceAll(/^/gm, "  "));
    return verdict;
  } catch (error) {
    if (!(error instanceof BadHistory || error instanceof TextFileError) && !(error instanceof Error && "syscall" in error)) throw error;
    console.error(`Cannot read ${path}: ${error.message}`);
    return "unreadable";
  }
}

function readArguments() {
  try {
    const { values, positionals } = parseArgs({
      allowPositionals: true,
      options: { seconds: { type: "string", default: "60" }, help: { type: "boolean", default: false } },
    });
    return { files: positionals, seconds: Number(values.seconds), isHelp: values.help };
  } catch (error) {
    console.error((error as Error).message);
    return { files: [], seconds: 0, isHelp: false };
  }
}

const { files, seconds, isHelp } = readArguments();
if (isHelp) {
  console.log(USAGE);
} else if (files.length === 0 || !(seconds > 0)) {
  console.error(USAGE);
  process.exitCode = 2;
} else {
  const outcomes: Outcome[] = [];
  for (const file of files) outcomes.push(await checkFile(file, seconds * 1000));
  process.exitCode = EXIT_CODES[WEIGHTIEST_FIRST.find((outcome) => outcomes.includes(outcome)) ?? "linearizable"];
}
