import { join } from "node:path";
import { installPrograms } from "./programs.ts";
import { runStep, type Step } from "./steps.ts";

/** Arguments of `npm run`, by the name of the check. */
const SOURCE_CHECKS = {
  "the generated files match the spec": "generate -- --check",
  "clients of the last release still work, or the changelog has their upgrade steps": "spec:diff -- --last-release",
  "the traces cover the whole spec": "conformance:coverage -- --check",
  // Each further thread checks the shared types again, and no later run would read what an incremental one saves.
  types: "types -- --singleThreaded --incremental false",
  lint: "lint",
};

/** For the compiler, which is written in Go and keeps most of what it allocates. */
const FEWER_COLLECTIONS = { GOGC: "400", GOMEMLIMIT: "4GiB" };

const PYTHON_CHECKS = {
  "types of the Python SDK":
    "mypy --cache-dir=/dev/null --config-file clients/python/pyproject.toml clients/python/src clients/python/tests clients/python/conformance",
  "lint of the Python SDK": "ruff check clients/python",
  "format of the Python SDK": "ruff format --check clients/python",
};

/**
 * Runs the static checks, and meanwhile installs the programs for some test files.
 *
 * @param files include one of the Python SDK, whose environment has its checkers
 */
export async function installAndCheck(files: readonly string[], folder: string): Promise<Step[]> {
  const checkSources = async () => {
    const steps: Step[] = [];
    for (const [name, args] of Object.entries(SOURCE_CHECKS))
      steps.push(await runStep(name, ["npm", "run", "--silent", ...args.split(" ")], { env: FEWER_COLLECTIONS }));
    return steps;
  };
  const installAndCheckPython = async () => {
    const steps = await installPrograms(files, folder);
    for (const [name, line] of Object.entries(PYTHON_CHECKS)) {
      const [program = "", ...args] = line.split(" ");
      steps.push(await runStep(name, [join(process.env["PYTHON_ENVIRONMENT"] ?? "", "bin", program), ...args]));
    }
    return steps;
  };
  return (await Promise.all([checkSources(), installAndCheckPython()])).flat();
}
