import { shellWord } from "../strings/shell-words.ts";

/** A folder of a repository. */
export interface ProjectFolder {
  /** Empty for the top of the repository. */
  readonly path: string;
  /** Returns the text of a file below it, which is empty unless it is a manifest; undefined if the file does not exist. */
  readonly text: (name: string) => string | undefined;
  /** The commands that CI runs for it. */
  readonly ci: readonly string[];
}

/** Commands for the shell, to be run in the folder of their project. */
export interface Commands {
  readonly install?: string | undefined;
  readonly run?: string | undefined;
  readonly test?: string | undefined;
  /** The type check and the linters that CI runs. */
  readonly check?: string | undefined;
  /** Updates the lock file, runs generators and formats the code. */
  readonly fix?: string | undefined;
}

/** Optional programs of the machine that runs the commands. */
export interface Tools {
  readonly hasUv?: boolean;
}

/** A language with its package managers. */
export interface Ecosystem {
  readonly isProject: (folder: ProjectFolder) => boolean;
  /** Whether a project installs another one that is below it. */
  readonly includes?: (root: ProjectFolder, member: ProjectFolder) => boolean;
  /** @param root the workspace that installs the project, or the project itself */
  readonly commands: (folder: ProjectFolder, root: ProjectFolder, tools: Tools) => Commands;
}

type Fields = Partial<Record<string, unknown>>;

/** Package managers by their files, in the order of precedence. A `package-lock.json` beside another lock file is mostly a leftover. */
const NODE_LOCKS = {
  "pnpm-lock.yaml": "pnpm",
  "bun.lock": "bun",
  "bun.lockb": "bun",
  "yarn.lock": "yarn",
  "package-lock.json": "npm",
  "npm-shrinkwrap.json": "npm",
};
const DEVELOPMENT_REQUIREMENTS = ["requirements-dev.txt", "requirements_dev.txt", "dev-requirements.txt", "requirements-test.txt"];
const OWN_REQUIREMENTS = ["requirements.txt", ...DEVELOPMENT_REQUIREMENTS];
const REQUIREMENTS = [...OWN_REQUIREMENTS, "tests/requirements.txt", "test/requirements.txt"];
const PYTHON_MANIFESTS = ["pyproject.toml", "setup.py", "Pipfile", ...REQUIREMENTS];
const GRADLE_BUILDS = ["build.gradle", "build.gradle.kts"];
const GRADLE_SETTINGS = ["settings.gradle", "settings.gradle.kts"];
const MAKEFILES = ["GNUmakefile", "makefile", "Makefile"];

/** Files whose text the ecosystems read. */
export const MANIFESTS: readonly string[] = [
  ...["package.json", "composer.json", "Cargo.toml", "pom.xml", "tox.ini", ".pre-commit-config.yaml"],
  ...[...PYTHON_MANIFESTS, ...GRADLE_BUILDS, ...MAKEFILES],
];

/** Files of which they only need to know that they exist. */
export const MARKERS: readonly string[] = [
  ...[...Object.keys(NODE_LOCKS), "pnpm-workspace.yaml", ".yarnrc.yml"],
  ...["uv.lock", "poetry.lock", "pdm.lock", "Pipfile.lock", "manage.py", "pytest.ini", "conftest.py", "tests/__init__.py"],
  ...[
    "Cargo.lock",
    "rustfmt.toml",
    ".rustfmt.toml",
    "src/main.rs",
    "go.mod",
    ".golangci.yml",
    ".golangci.yaml",
    "main.go",
    "mvnw",
    "gradlew",
    ...GRADLE_SETTINGS,
  ],
  ...["Gemfile", ".rspec", "Rakefile", "bin/rails", "bin/dev", "artisan", "phpunit.xml", "phpunit.xml.dist"],
];

/** Names of scripts that check types, lint, or check the format. */
const CHECK_SCRIPT = /^(?:lint|types?$|type-?check|tsc|check|(?:format|fmt|prettier)[:-]check|test:(?:types?|lint))/;
/** Packages with such programs, by the start of their commands. */
const NODE_CHECKERS = { tsc: "typescript", eslint: "eslint", prettier: "prettier", biome: "@biomejs/biome", oxlint: "oxlint" };

const node: Ecosystem = {
  isProject: (folder) => has(folder, "package.json"),
  includes: (root, member) => isNodeWorkspace(root) && !has(member, ...Object.keys(NODE_LOCKS)),
  commands(folder, root) {
    const { scripts, dependencies, devDependencies } = jsonOf(folder, "package.json");
    const { name, install, testAll, lock } = nodeManager(root);
    const isDefined = (script: string) => isScript(fieldsOf(scripts)[script]);
    const runOf = (...names: string[]) => names.filter(isDefined).map((script) => `${name} run ${script}`)[0];
    const isWorkspace = isNodeWorkspace(folder);
    const packages = Object.keys({ ...fieldsOf(dependencies), ...fieldsOf(devDependencies) });
    const needsInstall = isWorkspace || packages.length > 0;
    const programs = new Set([...packages, ...Object.keys(fieldsOf(jsonOf(root, "package.json")["devDependencies"]))]);
    const checks = folder.ci.map((command) => {
      const script = /^(?:npm|pnpm|yarn|bun)(?: run| -s| --silent)* ([\w:-]+)$/.exec(command)?.[1] ?? "";
      if (CHECK_SCRIPT.test(script) && isDefined(script)) return runOf(script);
      const call = command.replace(/^(?:pnpm|yarn|bunx) /, "");
      const isChecker = Object.entries(NODE_CHECKERS).some(([program, from]) => call.split(" ")[0] === program && programs.has(from));
      return isChecker ? `${{ npm: "npx", bun: "bunx" }[name] ?? name} ${call}` : undefined;
    });
    const formatters = ["format:write", "format:fix", "prettier:write", "prettier:fix", "format", "fmt"];
    const writing = formatters.filter((script) => !/ (?:--check|--list-different|-[cl])\b/.test(String(fieldsOf(scripts)[script])));
    // In projects with Nuxt, `generate` builds the site.
    const generator = runOf("codegen", ...(packages.includes("nuxt") ? [] : ["generate"]), "gen");
    return {
      install: needsInstall ? install : undefined,
      run: runOf("dev", "develop", "start:dev", "start", "serve"),
      test: runOf("test", "test:unit") ?? (isWorkspace ? testAll : undefined),
      check: all(...checks),
      fix: all(folder === root && lock, generator, runOf(...writing)),
    };
  },
};

/** `npm init` writes a test script that only fails. */
function isScript(script: unknown): boolean {
  return typeof script === "string" && !/^$|no test specified/.test(script);
}

function isNodeWorkspace(folder: ProjectFolder): boolean {
  return has(folder, "pnpm-workspace.yaml") || jsonOf(folder, "package.json")["workspaces"] !== undefined;
}

function nodeManager(root: ProjectFolder): { name: string; install: string; testAll: string | undefined; lock: string | false } {
  const { packageManager, devEngines } = jsonOf(root, "package.json");
  const declared = packageManager ?? fieldsOf(fieldsOf(devEngines)["packageManager"])["name"];
  const [, named, major] = /^(npm|pnpm|yarn|bun)(?:@(\d+)|$)/.exec(typeof declared === "string" ? declared : "") ?? [];
  const locked = Object.entries(NODE_LOCKS).flatMap(([lock, manager]) => (has(root, lock) ? [manager] : []));
  const name = named ?? locked[0] ?? (has(root, "pnpm-workspace.yaml") ? "pnpm" : "npm");
  const isLocked = locked.includes(name);
  if (name === "npm") {
    // A new lock file would be a change of every session.
    const install = isLocked ? "npm ci" : "npm install --no-package-lock";
    return { name, install, testAll: "npm run test --workspaces --if-present", lock: isLocked && "npm install --package-lock-only" };
  }
  const isModernYarn = name === "yarn" && (major === undefined ? has(root, ".yarnrc.yml") : Number(major) > 1);
  const frozen = isModernYarn ? " --immutable" : " --frozen-lockfile";
  // Yarn 1 cannot skip the packages that have no tests.
  const testAll = isModernYarn
    ? "yarn workspaces foreach --all run test"
    : { pnpm: "pnpm -r --if-present run test", bun: "bun run --filter '*' test" }[name];
  const onlyLock = isModernYarn ? " --mode update-lockfile" : name === "pnpm" ? " --lockfile-only" : "";
  return { name, install: `${name} install${isLocked ? frozen : ""}`, testAll, lock: isLocked && `${name} install${onlyLock}` };
}

const PYTHON_CHECKERS = ["mypy", "pyright", "ruff", "flake8", "pylint", "black"];
/** Version 1 of Poetry upgrades all packages without this option, and version 2 rejects it. */
const POETRY_LOCK = "(poetry lock --no-update || poetry lock)";

const python: Ecosystem = {
  isProject: (folder) =>
    has(folder, "setup.py", "Pipfile", "uv.lock", ...OWN_REQUIREMENTS) || pyprojectHas(folder, "[project]", "[tool.poetry", "[tool.uv"),
  includes: (root, member) => pyprojectHas(root, "[tool.uv.workspace]") && !has(member, "uv.lock"),
  commands(folder, root, tools) {
    const [install, prefix] = pythonManager(root) ?? [pipInstall(root, tools), ".venv/bin/"];
    const isDeclared = [folder, root].some(({ text }) => PYTHON_MANIFESTS.some((name) => text(name)?.includes("pytest")));
    const usesPytest = isDeclared || has(folder, "pytest.ini", "conftest.py", "tests/conftest.py");
    const others = first(folder, { "manage.py": "manage.py test", "tests/__init__.py": "-m unittest" });
    const test = usesPytest ? "-m pytest" : others;
    const call = (command: string | undefined) => command && pythonTool(root, prefix, command);
    const programOf = (command: string) => command.split(" ", 1)[0] ?? "";
    // Each program is looked up once, because that searches all manifests.
    const called = new Set(folder.ci.map(programOf));
    const installed = PYTHON_CHECKERS.filter((program) => called.has(program) && call(program));
    const usable = folder.ci.filter((command) => installed.includes(programOf(command)));
    const checkers = [/^(?:mypy|pyright)\b/, /^(?:ruff check|flake8|pylint)\b/, /^(?:ruff format|black)\b.* --check/];
    const [types, linter, format] = checkers.map((pattern) => usable.find((command) => pattern.test(command)));
    const locks = { "uv.lock": "uv lock", "pdm.lock": "pdm lock --update-reuse", "poetry.lock": POETRY_LOCK };
    return {
      install,
      run: first(folder, { "manage.py": `${prefix}python manage.py runserver` }),
      test: test && `${prefix}python ${test}`,
      check: all(call(types), call(linter?.replace(/^ruff check(?!.*fix)/, "$& --no-fix")), call(format)),
      // The linter also sorts imports.
      fix: all(
        first(folder, locks),
        linter?.startsWith("ruff") && call("ruff check --fix-only"),
        call(format?.replace(/ --(?:check|diff)\b/g, "")),
      ),
    };
  },
};

/** Returns the call of a program in the environment of a project; undefined unless that has it. */
function pythonTool(root: ProjectFolder, prefix: string, command: string): string | undefined {
  const dependency = new RegExp(`(?:^|["'])${command.split(" ")[0]}(?![\\w.-])`, "m");
  if (REQUIREMENTS.some((name) => dependency.test(root.text(name) ?? ""))) return prefix + command;
  const tables = (root.text("pyproject.toml") ?? "").split(/^(?=\[)/m);
  const table = tables.find((one) => /^\[(?:project\]|tool\.(?:uv|pdm)\]|.*dependenc)/.test(one) && dependency.test(one));
  if (table === undefined) return undefined;
  const list = /^[\w-]+/.exec(table.split(/^(?=[\w-]+ *=)/m).find((entry) => dependency.test(entry)) ?? "")?.[0] ?? "";
  const option = table.startsWith("[dependency-groups]") ? "--group" : table.startsWith("[project.optional") ? "--extra" : undefined;
  if (option === undefined || (option === "--extra" && developmentExtras(root).includes(list))) return prefix + command;
  if (prefix === "uv run ") return `${prefix}${list === "dev" ? "" : `${option} ${list} `}${command}`;
  return option === "--group" && prefix !== ".venv/bin/" ? prefix + command : undefined;
}

function pythonManager(root: ProjectFolder): [install: string, prefix: string] | undefined {
  const packages = pyprojectHas(root, "[tool.uv.workspace]") ? " --all-packages" : "";
  // Unlike groups, extras are not installed by default.
  const extras = developmentExtras(root).map((name) => ` --extra ${name}`);
  const uv = `uv sync${packages}${extras.join("")}`;
  if (has(root, "uv.lock")) return [`${uv} --locked`, "uv run "];
  if (has(root, "pdm.lock")) return ["pdm install", "pdm run "];
  if (has(root, "poetry.lock") || pyprojectHas(root, "[tool.poetry")) return ["poetry install", "poetry run "];
  if (has(root, "Pipfile")) return [has(root, "Pipfile.lock") ? "pipenv sync --dev" : "pipenv install --dev", "pipenv run "];
  // Without a lock file, settings for uv do not show that the user has it. Pip installs requirements, but no workspace.
  const needsUv = packages !== "" || !has(root, "requirements.txt");
  return needsUv && pyprojectHas(root, "[tool.uv") ? [uv, "uv run "] : undefined;
}

function pipInstall(root: ProjectFolder, { hasUv }: Tools): string {
  const extras = developmentExtras(root).join(",");
  const isPackage = has(root, "setup.py") || pyprojectHas(root, "[project]");
  const own = extras === "" ? "-e ." : `-e '.[${extras}]'`;
  const targets = [...REQUIREMENTS.filter((name) => has(root, name)).map((name) => `-r ${name}`), ...(isPackage ? [own] : [])];
  // `--seed` adds pip. Without it, an agent's `pip install` would run the pip of the machine.
  if (hasUv) return `uv venv --seed --allow-existing .venv && uv pip install --python .venv ${targets.join(" ")}`;
  // Before Python 3.13, git does not ignore a new environment by itself.
  return `python3 -m venv .venv && echo '*' > .venv/.gitignore && .venv/bin/pip install ${targets.join(" ")}`;
}

function developmentExtras({ text }: ProjectFolder): string[] {
  const [, table = ""] = (text("pyproject.toml") ?? "").split("[project.optional-dependencies]");
  return [...new Set(table.split(/^\[/m)[0]?.match(/^(?:dev|tests?|testing)(?= *=)/gm))];
}

function pyprojectHas({ text }: ProjectFolder, ...tables: string[]): boolean {
  return tables.some((table) => text("pyproject.toml")?.includes(table));
}

const bundler: Ecosystem = {
  isProject: (folder) => has(folder, "Gemfile"),
  commands: (folder) => ({
    install: "bundle install",
    run: first(folder, { "bin/dev": "bin/dev", "bin/rails": "bin/rails server" }),
    test: first(folder, { ".rspec": "bundle exec rspec", "bin/rails": "bin/rails test", Rakefile: "bundle exec rake test" }),
  }),
};

const composer: Ecosystem = {
  isProject: (folder) => has(folder, "composer.json"),
  commands(folder) {
    const scripts = fieldsOf(jsonOf(folder, "composer.json")["scripts"]);
    const runOf = (name: string) => (name in scripts ? `composer run ${name}` : undefined);
    const phpunit = "vendor/bin/phpunit";
    return {
      install: "composer install --no-interaction",
      run: runOf("dev") ?? first(folder, { artisan: "php artisan serve" }),
      test: runOf("test") ?? first(folder, { artisan: "php artisan test", "phpunit.xml": phpunit, "phpunit.xml.dist": phpunit }),
    };
  },
};

const cargo: Ecosystem = {
  isProject: (folder) => has(folder, "Cargo.toml"),
  includes: (root, member) => isCargoWorkspace(root) && !has(member, "Cargo.lock"),
  commands(folder) {
    const [linter, format] = ["cargo clippy", "cargo fmt"].map((start) => folder.ci.find((command) => command.startsWith(start)));
    // In a project that does not use it, the formatter would rewrite every file.
    const isFormatted = format !== undefined || has(folder, "rustfmt.toml", ".rustfmt.toml");
    return {
      install: has(folder, "Cargo.lock") ? "cargo fetch --locked" : "cargo fetch",
      run: first(folder, { "src/main.rs": "cargo run" }),
      test: isCargoWorkspace(folder) ? "cargo test --workspace" : "cargo test",
      check: all(linter, format),
      fix: all(has(folder, "Cargo.lock") && "cargo update --workspace", isFormatted && "cargo fmt --all"),
    };
  },
};

function isCargoWorkspace({ text }: ProjectFolder): boolean {
  return /^\[workspace[.\]]/m.test(text("Cargo.toml") ?? "");
}

const go: Ecosystem = {
  isProject: (folder) => has(folder, "go.mod"),
  commands(folder) {
    const program = [".", "./cmd/server", "./cmd/api", "./cmd/web", "./cmd"].find((path) => has(folder, `${path}/main.go`.slice(2)));
    const [check, generator] = ["go vet", "go generate"].map((start) => folder.ci.find((command) => command.startsWith(start)));
    const isFormatted = has(folder, ".golangci.yml", ".golangci.yaml") || folder.ci.some((command) => /^go ?fmt /.test(command));
    const fix = all("go mod tidy", generator, isFormatted && "go fmt ./...");
    return { install: "go mod download", run: program && `go run ${program}`, test: "go test ./...", check, fix };
  },
};

const maven: Ecosystem = {
  isProject: (folder) => has(folder, "pom.xml"),
  includes: ({ text }) => text("pom.xml")?.includes("<module>") === true,
  commands(folder, root) {
    const [up, module] = [pathUp(folder, root), folder.path.slice(root.path.length).replace(/^\//, "")];
    const program = has(root, "mvnw") ? `${up}mvnw` : "mvn";
    // A module needs the others of its build.
    const selection = module === "" ? "" : ` -f ${up}pom.xml -pl ${shellWord(module)} -am`;
    const goal = mentioned(folder, ["pom.xml"], { "spring-boot-maven-plugin": "spring-boot:run", "quarkus-maven-plugin": "quarkus:dev" });
    const run = goal === undefined || folder.text("pom.xml")?.includes("<module>") ? undefined : `${program} ${goal}`;
    return { install: `${program} -B test-compile`, run, test: `${program} -B${selection} test` };
  },
};

const gradle: Ecosystem = {
  isProject: (folder) => has(folder, ...GRADLE_BUILDS, ...GRADLE_SETTINGS),
  includes: (root) => has(root, ...GRADLE_SETTINGS),
  commands(folder, root) {
    const program = has(root, "gradlew") ? `${pathUp(folder, root)}gradlew` : "gradle";
    const task = mentioned(folder, GRADLE_BUILDS, { "org.springframework.boot": "bootRun", "io.quarkus": "quarkusDev", mainClass: "run" });
    // Unlike `testClasses`, this task also exists in builds for Android.
    return { install: `${program} assemble`, run: task && `${program} ${task}`, test: `${program} test` };
  },
};

/** The ecosystems. Frameworks that also have a `package.json` come first, because their command starts the whole application. */
export const ECOSYSTEMS: readonly Ecosystem[] = [bundler, composer, python, node, cargo, go, maven, gradle];

/** Returns the commands of a Makefile. Its target `install` is left out, because by convention it writes outside of the project. Pure. */
export function makeCommands({ text }: ProjectFolder): Commands {
  const makefile = MAKEFILES.map(text).find((found) => found !== undefined) ?? "";
  const target = (...names: string[]) =>
    names.filter((name) => new RegExp(`^${name} *:(?!:?=)`, "m").test(makefile)).map((name) => `make ${name}`)[0];
  return { install: target("setup", "bootstrap", "deps"), run: target("dev", "run", "serve", "start"), test: target("test", "check") };
}

/** Joins the commands that exist, each once. */
function all(...commands: (string | false | undefined)[]): string | undefined {
  return [...new Set(commands.filter(Boolean))].join(" && ") || undefined;
}

function has({ text }: ProjectFolder, ...names: string[]): boolean {
  return names.some((name) => text(name) !== undefined);
}

/** Returns the value of the first file that exists. */
function first(folder: ProjectFolder, byFile: Readonly<Record<string, string>>): string | undefined {
  return Object.entries(byFile).find(([name]) => has(folder, name))?.[1];
}

/** Returns the value of the first word that one of some files contains. */
function mentioned({ text }: ProjectFolder, names: readonly string[], byWord: Readonly<Record<string, string>>): string | undefined {
  return Object.entries(byWord).find(([word]) => names.some((name) => text(name)?.includes(word)))?.[1];
}

/** Returns the path from a folder to one above it, such as `../` or `./`. */
function pathUp(folder: ProjectFolder, root: ProjectFolder): string {
  const levels = folder.path.slice(root.path.length).split("/").filter(Boolean);
  return "../".repeat(levels.length) || "./";
}

/** The fields of the JSON files of folders. The manifest of a workspace is needed for each of its members. */
const parsed = new WeakMap<ProjectFolder, Record<string, Fields>>();

function jsonOf(folder: ProjectFolder, name: string): Fields {
  const known = parsed.get(folder) ?? {};
  parsed.set(folder, known);
  try {
    known[name] ??= fieldsOf(JSON.parse(folder.text(name) ?? ""));
  } catch {
    known[name] = {};
  }
  return known[name];
}

function fieldsOf(value: unknown): Fields {
  return typeof value === "object" && value !== null ? value : {};
}
