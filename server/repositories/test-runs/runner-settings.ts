/* The settings of a test runner belong to the tests. Otherwise code could pass any test by turning it off. Pure. */
import { basename, normalize } from "node:path/posix";
import { parsedJson } from "../../core/util/json.ts";
import { isRecord } from "../../core/util/objects.ts";

const RUNNER_FILE =
  /^((jest|vitest|playwright|cypress|ava|karma)\.(conf|config|workspace|setup)\..+|\.mocharc\..+|\.?pytest\.(ini|toml)|\.rspec|\.(tap|nyc|c8|coverage)rc(\..+)?|phpunit\.xml(\.dist)?|nextest\.toml)$/;
const TEST_SCRIPT = /^(pre|post)?test($|[:_-])/;
const RUNNER_FIELDS = ["jest", "mocha", "ava", "tap"];
const PYTEST_SECTION = /^\[(tool[.:])?pytest[\].]/;
const BUILD_FILE =
  /^((GNUm|M|m)akefile|[Jj]ustfile|Rakefile|CMakeLists\.txt|pom\.xml|build\.gradle(\.kts)?|vite\.config\..+|\.npmrc|bunfig\.toml|noxfile\.py)$/;

/** Returns the text of `code` with the runner's settings of `tests`. */
type Merge = (code: string, tests: string, command: string) => string;

/** Whether a file only configures a test runner, or is a script for tests that the command names. */
export function isRunnerFile(path: string, command: string): boolean {
  const name = basename(path);
  return RUNNER_FILE.test(name) || (/(^|[._-]|run)(tests?|checks?|ci|verify)([._-]|$)/i.test(name) && wordsOf(command).includes(path));
}

/** Whether a file can select tests in a way that cannot be separated from the code. */
export function mayAffectRunner(path: string, command: string): boolean {
  return BUILD_FILE.test(basename(path)) || wordsOf(command).includes(path);
}

/** Returns the merge for a file that has settings of a runner among others; undefined for other files. */
export function settingsMerge(path: string): Merge | undefined {
  const name = basename(path);
  if (name === "package.json") return mergePackage;
  return ["pyproject.toml", "setup.cfg", "tox.ini"].includes(name) ? mergeSections : undefined;
}

/** Returns the scripts of a parsed `package.json`. */
export function scriptsOf(manifest: unknown): Record<string, unknown> {
  return isRecord(manifest) && isRecord(manifest["scripts"]) ? manifest["scripts"] : {};
}

const mergePackage: Merge = (code, tests, command) => {
  const [own, other] = [code, tests].map((text) => parsedJson(text.trim()));
  if (!isRecord(own) || !isRecord(other)) return code;
  const before = JSON.stringify(own);
  const [scripts, wanted] = [scriptsOf(own), scriptsOf(other)];
  const names = new Set(Object.keys({ ...scripts, ...wanted }));
  const namedIn = (line: unknown) => wordsOf(String(line)).filter((name) => names.has(name) && !/^(build|compile)/.test(name));
  const used = new Set([...[...names].filter((name) => TEST_SCRIPT.test(name)), ...namedIn(command)]);
  for (const name of used) {
    scripts[name] = wanted[name];
    for (const called of namedIn(wanted[name])) used.add(called);
  }
  if (used.size > 0) own["scripts"] = scripts;
  for (const field of RUNNER_FIELDS) own[field] = other[field];
  return JSON.stringify(own) === before ? code : `${JSON.stringify(own, null, 2)}\n`;
};

const mergeSections: Merge = (code, tests) => {
  const part = (text: string, ofRunner: boolean) =>
    text
      .split(/^(?=\[)/m)
      .filter((section) => PYTEST_SECTION.test(section) === ofRunner)
      .join("")
      .trimEnd();
  return part(code, true) === part(tests, true) ? code : `${part(code, false)}\n\n${part(tests, true)}\n`;
};

function wordsOf(command: string): string[] {
  return command.split(/[\s;&|()<>"'=]+/).map((word) => normalize(word));
}
