/* Finds the commands that the CI of a repository runs. Pure. */

/** Paths of the files that define CI jobs. */
export const CI_PATH = /^(?:\.(?:github|gitea|forgejo)\/workflows\/[^/]+|\.gitlab-ci|\.circleci\/config|azure-pipelines|\.travis)\.ya?ml$/;

/** Files with further commands, by the program that reads them. */
const CALLED = { tox: ["tox.ini", "pyproject.toml"], "pre-commit": [".pre-commit-config.yaml"], make: ["Makefile"] };
/** Hooks of pre-commit, as the commands that check the same. */
const HOOKS: Partial<Record<string, string>> = {
  ruff: "ruff check",
  "ruff-check": "ruff check",
  "ruff-format": "ruff format --check",
  black: "black --check .",
  flake8: "flake8",
};
/** The syntax of YAML, tox and make before a command, and the programs that only start another one. */
const LEAD =
  /^(?:[\s@-]|(?:run|script|command|commands) *[:=]|(?:uv|poetry|pdm|pipenv) run(?: --(?:group|extra) \S+| --\S+)*|python3? -m|npx|(?:pnpm|yarn) exec)*/;
/** A command without variables, quotes, pipes or other syntax of the shell, which would have another meaning elsewhere. */
const PLAIN = /^[\w ./:=,@-]+$/;
const MAX_LINE_LENGTH = 300;
const WORKING_DIRECTORY = /working-directory: ["']?(?:\.\/)?([^\s"']*?)\/?["']?(?:\s|$)/;

/** Divides a CI file by the folders in which its steps run. A step inherits the folder of its job, and a job that of the file. */
export function stepsByFolder(workflow: string): { folder: string; text: string }[] {
  const folderOf = (text: string) => WORKING_DIRECTORY.exec(text)?.[1]?.replace(/^\.$/, "");
  const indent = /^jobs:\s*\n( +)/m.exec(workflow)?.[1];
  const [head = "", body = ""] = indent === undefined ? ["", workflow] : workflow.split(/^jobs:/m);
  const jobs = indent === undefined ? [body] : body.split(new RegExp(`^(?=${indent}\\w)`, "m"));
  const ofFile = folderOf(head) ?? "";
  return jobs.flatMap((job) => {
    const steps = job.split(/^(?= *- [\w-]+:)/m);
    const ofJob = folderOf(steps[0] ?? "") ?? ofFile;
    return steps.map((text) => ({ folder: folderOf(text) ?? ofJob, text }));
  });
}

/**
 * Returns the plain commands of some CI files, and of the files of tox, pre-commit and make if they call these.
 *
 * @param text returns a file of the project's folder
 */
export function ciCommands(workflows: readonly string[], text: (name: string) => string | undefined): string[] {
  const own = workflows.flatMap(commandsIn);
  const called = Object.entries(CALLED).flatMap(([program, names]) => {
    const call = new RegExp(`^[^#\\n]*\\b${program}[ /]`, "m");
    return workflows.some((workflow) => call.test(workflow)) ? names.map((name) => usedPart(name, text(name) ?? "", own)) : [];
  });
  return [...new Set([...own, ...called.flatMap(commandsIn)])];
}

function usedPart(name: string, text: string, calls: readonly string[]): string {
  if (name === ".pre-commit-config.yaml") return [...text.matchAll(/- id: (\S+)/g)].map(([, id = ""]) => HOOKS[id] ?? "").join("\n");
  if (name === "Makefile") {
    const targets = new Set(calls.flatMap((call) => (call.startsWith("make ") ? call.split(" ") : [])));
    return text
      .split(/^(?=\S)/m)
      .filter((rule) => targets.has(rule.slice(0, rule.indexOf(":"))))
      .join("");
  }
  // Other entries of tox name the same programs as dependencies.
  const entries = text.split(/^(?=[\w[])/m).filter((entry) => entry.startsWith("commands"));
  return entries.join("").replace(/\["([^[\]\n]*)"\],?/g, (_list, words: string) => `\n${words.replaceAll('", "', " ")}\n`);
}

function commandsIn(text: string): string[] {
  const lines = text.split(/\r?\n|&&/).filter((line) => line.length <= MAX_LINE_LENGTH);
  return lines.flatMap((line) => {
    const command = line
      .replace(/(?<=run: )(["'])(.*)\1$/, "$2")
      .replace(LEAD, "")
      .replace(/^nr /, "npm run ")
      .replace(/ #.*| \{posargs[^}]*\}/, "")
      .trim();
    // A reusable workflow gets the names of scripts as a list.
    const script = /^"([\w:-]+)",?$/.exec(command)?.[1];
    return script !== undefined ? `npm run ${script}` : PLAIN.test(command) ? command : [];
  });
}
