import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../build/bundles.ts";
import { suiteOf } from "../test/suites.ts";
import { runStep, type Step } from "./steps.ts";

/* Installs what slow tests need besides Node.js, npm, git, Python, Go, Java and Maven. */

/** Debian packages, each with a command that succeeds if it is not needed. */
const DEBIAN: Readonly<Record<string, string>> = {
  bubblewrap: "command -v bwrap",
  "build-essential": "command -v cc",
  caddy: "command -v caddy",
  checkstyle: "command -v checkstyle",
  chromium: "command -v chromium",
  "chromium-headless-shell": "command -v chromium-headless-shell",
  curl: "command -v curl",
  "etcd-server": "command -v etcd",
  fish: "command -v fish",
  "git-crypt": "command -v git-crypt",
  "git-lfs": "command -v git-lfs",
  iproute2: "command -v ip",
  jq: "command -v jq",
  junit4: "ls /usr/share/java/junit4.jar",
  "libjackson2-databind-java": "ls /usr/share/java/jackson-databind.jar",
  openssl: "command -v openssl",
  pgbouncer: "command -v pgbouncer",
  postgresql: "ls /usr/lib/postgresql/*/bin/initdb || command -v initdb",
  procps: "command -v ps",
  systemd: "command -v systemd-analyze",
  "util-linux": "command -v unshare",
  wget: "command -v wget",
  zsh: "command -v zsh",
};

/** Programs that Debian lacks, by the variable that names them. They are installed if a test file mentions them. */
const CONDA_FORGE = {
  SEAWEEDFS: { packages: ["seaweedfs=4.18"], path: "bin/weed", mention: /seaweedfs|s3-server/i },
  DOCKER_COMPOSE: { packages: ["docker-compose"], path: "bin/docker-compose", mention: /DOCKER_COMPOSE/ },
  KUBERNETES: { packages: ["kubernetes-server=1.34", "kubernetes-client=1.34", "etcd"], path: "bin", mention: /"KUBERNETES"/ },
  GITEA: { packages: ["gitea"], path: "bin/gitea", mention: /gitea/i },
  POSTGRES_WITH_PGVECTOR: { packages: ["postgresql", "pgvector"], path: "bin", mention: /pgvector/i },
  RECENT_GIT: { packages: ["git>=2.55"], path: "bin", mention: /RECENT_GIT/ },
  ACTIONLINT: { packages: ["actionlint"], path: "bin/actionlint", mention: /ACTIONLINT/ },
};

/** Packages with large tools that the root's `npm ci` leaves out, by the suite that uses them. */
const PACKAGES = {
  documents: ["conformance/documents"],
  runtime: ["clients/typescript/runtimes"],
  // Install scripts of the agents would run with a network.
  agent: ["scripts/verify-agents/programs", "--ignore-scripts"],
};

function succeeds(command: string): boolean {
  return spawnSync("/bin/sh", ["-c", command], { env: { ...process.env, PATH: `${process.env["PATH"]}:/usr/sbin` } }).status === 0;
}

/**
 * Installs the programs that some test files need, and names them in the environment of this process. A test skips if its program
 * cannot be installed, because the machine has no `apt-get`, `micromamba` or `go`.
 *
 * @param folder receives the programs that are not installed for the machine or the checkout
 */
export async function installPrograms(files: readonly string[], folder: string): Promise<Step[]> {
  const slow = files.filter((path) => suiteOf(path) !== "unit");
  const suites = new Set<string>(slow.map(suiteOf));
  const steps: Step[] = [];

  const missing = Object.keys(DEBIAN).filter((name) => !succeeds(DEBIAN[name] ?? ""));
  if (missing.length > 0 && succeeds("command -v apt-get")) {
    const install = `apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends ${missing.join(" ")}`;
    steps.push(await runStep("installation of Debian packages", [...(process.getuid?.() === 0 ? [] : ["sudo"]), "sh", "-c", install]));
  }

  const sources = slow.map((path) => readFileSync(join(ROOT, path), "utf8"));
  const isWanted = (variable: string, mention: RegExp) => !(variable in process.env) && sources.some((source) => mention.test(source));
  for (const [variable, { packages, path, mention }] of Object.entries(CONDA_FORGE)) {
    if (!isWanted(variable, mention) || !succeeds("command -v micromamba")) continue;
    const prefix = join(folder, variable.toLowerCase());
    const command = ["micromamba", "create", "-y", "-q", "-p", prefix, "-c", "conda-forge", ...packages];
    steps.push(await runStep(`installation of ${packages.join(" and ")}`, command));
    process.env[variable] = join(prefix, path);
  }
  // The build on conda-forge cannot read the packages that Go 1.27 compiles.
  if (isWanted("STATICCHECK", /STATICCHECK/) && succeeds("command -v go")) {
    const command = ["env", `GOBIN=${folder}`, "go", "install", "honnef.co/go/tools/cmd/staticcheck@v0.8.2"];
    steps.push(await runStep("installation of staticcheck", command));
    process.env["STATICCHECK"] = join(folder, "staticcheck");
  }

  for (const [suite, args] of Object.entries(PACKAGES)) {
    if (suites.has(suite)) steps.push(await runStep(`npm ci in ${args[0]}`, ["npm", "ci", "--prefix", ...args]));
  }

  const needsPython = suites.has("python") || sources.some((source) => source.includes('testWith("PYTHON_ENVIRONMENT"'));
  if (needsPython && !("PYTHON_ENVIRONMENT" in process.env)) {
    process.env["PYTHON_ENVIRONMENT"] = join(folder, "python");
    // pip takes eight times as long as uv. It still installs the SDK in `test_package.py`.
    const install = [
      'python3 -m venv "$0"',
      '"$0/bin/pip" install -q --no-compile -c clients/python/constraints.txt uv',
      // uv does not read the settings of pip.
      'index=$(printenv PIP_INDEX_URL || "$0/bin/pip" config get global.index-url 2>/dev/null || echo https://pypi.org/simple)',
      '"$0/bin/uv" pip install -q --no-cache --default-index "$index" --python "$0" -c clients/python/constraints.txt "./clients/python[test]"',
    ].join(" && ");
    steps.push(await runStep("installation of the Python environment", ["sh", "-c", install, process.env["PYTHON_ENVIRONMENT"]]));
  }
  return steps;
}
