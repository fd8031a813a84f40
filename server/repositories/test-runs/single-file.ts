/* Narrows the test command of a repository to one file. */
import { dirname, normalize } from "node:path/posix";
import { shellWord } from "../../../packages/strings/shell-words.ts";
import type { TestFile } from "./test-run.ts";

interface Runner {
  /** Matches a command up to the runner's arguments. */
  readonly call: RegExp;
  readonly files: RegExp;
  /** Returns the arguments that select a file. */
  readonly select: (test: TestFile) => string[];
}

const RUNNERS: readonly Runner[] = [
  {
    call: /^(?:\S+ )*?(?:\S*\/)?(?:(?:node|tsx) (?:\S+ )*?--test|vitest(?: run)?|jest(?:\.js)?|mocha)(?= |$)/,
    files: /\.[cm]?[jt]sx?$/,
    select: ({ path }) => [`./${path}`],
  },
  { call: /^(?:\S+ )*?(?:\S*\/)?pytest(?= |$)/, files: /\.py$/, select: ({ path }) => [`./${path}`] },
  { call: /^.* -m unittest discover(?: .*)?$/, files: /\.py$/, select: ({ path }) => ["-p", path.slice(path.lastIndexOf("/") + 1)] },
  { call: /^.* -m unittest(?= |$)/, files: /^\w.*\.py$/, select: ({ path }) => [path] },
  {
    call: /^(?:\S+ )*?go test(?= |$)/,
    files: /_test\.go$/,
    select: ({ path, source }) => {
      const names = source.match(/(?<=^func )(?:Test|Example|Fuzz)[^\s(]*/gm) ?? [];
      return ["-v", "-count=1", "-run", `^(${names.join("|")})$`, `./${dirname(path)}`];
    },
  },
  {
    call: /^(?:\S+ )*?cargo test(?= |$)/,
    files: /(?:^|\/)tests\/\w[\w-]*\.rs$/,
    select: ({ path }) => ["--test", path.slice(path.lastIndexOf("/") + 1, -".rs".length)],
  },
];
const MAX_COMMAND_LENGTH = 1000;
/** Shell syntax other than words and `&&`, and commands after which paths or arguments have another meaning. */
const COMPLEX = /[;|<>`()\\\n#]|(?<!&)&(?!&)|\b(?:cd|pushd) | -- /;
const WORD = /(?:[^\s"']|"[^"]*"|'[^']*')+/g;
const SCRIPT_CALL = /^(npm|pnpm|yarn)(?: run| -s| --silent)* ([\w:-]+)(?: -s| --silent)?$/;
/** A command that begins by running the script `test` of all packages of a workspace. */
const ALL_PACKAGES =
  /^(?:(pnpm) (?:-r|--recursive)(?: --if-present)?(?: run)? test|(npm)(?: run)? test (?:--workspaces|-ws)(?: --if-present)?|(yarn) workspaces foreach --all run test)(?:$| &&)/;
/** Options whose value can be a folder or a pattern. After any other option, such a word selects tests. */
const TAKES_PATH =
  /^-[^qvxsb-]$|^-(?:-cov|run|skip)$|dir|root|path|pattern|regex|grep|match|ignore|clude|select|files?$|spec$|project|from|pkg/i;

type ReadScripts = (folder: string) => Promise<Readonly<Record<string, unknown>> | null>;

/**
 * Like `singleFileCommand`, but in a workspace it runs only the file's package. Package managers stop at the first package that fails.
 *
 * @param scriptsIn returns the scripts of a folder's `package.json`; null if it has none
 */
export async function narrowedCommand(command: string, test: TestFile, scriptsIn: ReadScripts): Promise<string | null> {
  const usesScripts = /npm|yarn/.test(command);
  const scripts = (usesScripts ? await scriptsIn(".") : null) ?? {};
  const name = SCRIPT_CALL.exec(command)?.[2] ?? "";
  const manager = ALL_PACKAGES.exec(String(scripts[name] ?? command))
    ?.slice(1)
    .find(Boolean);
  if (manager === undefined) return singleFileCommand(command, test, scripts);
  // A root script before the tests may build what they need.
  if (`pre${name}` in scripts) return null;
  for (let folder = dirname(test.path); folder !== "."; folder = dirname(folder)) {
    const own = await scriptsIn(folder);
    if (own === null) continue;
    const narrowed = singleFileCommand(`${manager} run test`, { ...test, path: test.path.slice(folder.length + 1) }, own);
    return narrowed && `cd ${shellWord(`./${folder}`)} && ${narrowed}`;
  }
  return null;
}

/** Returns a command that runs only one test file; null if the runner is unknown. @param scripts of `package.json` */
export function singleFileCommand(command: string, test: TestFile, scripts: Readonly<Record<string, unknown>>): string | null {
  if (command.length > MAX_COMMAND_LENGTH || COMPLEX.test(command)) return null;
  const steps = command.split("&&").map((step) => step.trim());
  const narrowed = steps.map((step) => narrowedScript(step, test, scripts) ?? narrowedRunner(step, test));
  if (narrowed.filter(Boolean).length !== 1) return null;
  // Earlier steps may build what the test needs.
  const index = narrowed.findIndex(Boolean);
  return [...steps.slice(0, index), narrowed[index]].join(" && ");
}

function narrowedScript(step: string, test: TestFile, scripts: Readonly<Record<string, unknown>>): string | null {
  const [, manager, name = ""] = SCRIPT_CALL.exec(step) ?? [];
  const script = scripts[name];
  if (manager === undefined || typeof script !== "string") return null;
  const narrowed = singleFileCommand(script, test, {});
  if (narrowed === null) return null;
  if (narrowed.startsWith(`${script} `)) return `${step}${manager === "npm" ? " --" : ""}${narrowed.slice(script.length)}`;
  const before = `pre${name}` in scripts ? `${manager} run pre${name} && ` : "";
  return `${before}export PATH="$PWD/node_modules/.bin:$PATH" && ${narrowed}`;
}

function narrowedRunner(step: string, test: TestFile): string | null {
  const runner = RUNNERS.find(({ call, files }) => files.test(test.path) && call.test(step));
  const call = runner?.call.exec(step)?.[0];
  if (runner === undefined || call === undefined || /["']/.test(call.replace(WORD, ""))) return null;
  const words = step.slice(call.length).match(WORD) ?? [];
  const kept = words.filter((word, index) => {
    const previous = words[index - 1] ?? "";
    const mayBeValue = previous.startsWith("-") && !previous.includes("=") && TAKES_PATH.test(previous);
    return word.startsWith("-") || mayBeValue || !selectsTests(word, test.path);
  });
  return [call, ...kept, ...runner.select(test).map(shellWord)].join(" ");
}

/** Whether an argument is a pattern, or a folder of a file. Another one may name a file that prepares all tests. */
function selectsTests(word: string, path: string): boolean {
  const folder = normalize(`${word.replace(/["']/g, "")}/`);
  return /\*|\.\.\./.test(word) || folder === "./" || path.startsWith(folder);
}
