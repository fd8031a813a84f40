import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { type TestAPI, test } from "vitest";
import { oldNode } from "../../clients/cli/testing/old-node.ts";
import { onPath } from "./find-programs.ts";

/* A test that needs more than Node.js, npm and git declares it here, and is skipped with that reason where it is missing. */

/** Programs that have to be on the `PATH`. */
type Program =
  | "bash"
  | "bwrap"
  | "caddy"
  | "cc"
  | "etcd"
  | "fish"
  | "git-crypt"
  | "jq"
  | "mvn"
  | "openssl"
  | "prlimit"
  | "ps"
  | "python3"
  | "script"
  | "setsid"
  | "systemd-analyze"
  | "wget"
  | "zsh";

const succeeds = (command: string, ...args: string[]): boolean => spawnSync(command, args, { stdio: "ignore" }).status === 0;
const isSet = (variable: string): boolean => Boolean(process.env[variable]);
const isOnPath = (program: string): boolean => onPath(program) !== null;

/** Needs that are more than a program on the `PATH`. */
const CHECKS = {
  Linux: () => process.platform === "linux",
  "user namespaces": () => succeeds("unshare", "--user", "--map-root-user", "--mount", "mount", "-t", "tmpfs", "tmpfs", "/tmp"),
  "git-lfs": () => succeeds("git", "lfs", "version"),
  "an old Node.js": () => oldNode() !== null,
  Go: () => isOnPath("go"),
  Java: () =>
    ["javac", "checkstyle"].every(isOnPath) && ["jackson-databind", "junit4"].every((name) => existsSync(`/usr/share/java/${name}.jar`)),
  STATICCHECK: () => isSet("STATICCHECK") || isOnPath("staticcheck"),
  ACTIONLINT: () => isSet("ACTIONLINT"),
  DOCKER_COMPOSE: () => isSet("DOCKER_COMPOSE"),
  KUBERNETES: () => isSet("KUBERNETES"),
  PYTHON_ENVIRONMENT: () => isSet("PYTHON_ENVIRONMENT"),
  RECENT_GIT: () => isSet("RECENT_GIT"),
  GITEA: () => isSet("GITEA"),
  TYPE_IS: () => isSet("TYPE_IS"),
  POSTGRES_WITH_PGVECTOR: () => isSet("POSTGRES_WITH_PGVECTOR"),
  SEAWEEDFS: () => isSet("SEAWEEDFS") || isOnPath("weed"),
};

/** A program, a property of the machine, or in capitals a variable that names a program or a folder. */
export type Need = Program | keyof typeof CHECKS;

/** Returns whether the machine meets a need. For hooks; a test uses `testWith`, so that it never drops out silently. */
export function has(need: Need): boolean {
  return need in CHECKS ? CHECKS[need as keyof typeof CHECKS]() : isOnPath(need);
}

/** Returns `test`, or a variant of it that skips each test and names the needs that the machine does not meet. */
export function testWith(...needs: readonly Need[]): TestAPI {
  const missing = needs.filter((need) => !has(need));
  if (missing.length === 0) return test;
  const note = `needs ${missing.map((need) => (need === need.toUpperCase() ? `the variable ${need}` : need)).join(" and ")}`;
  // Unlike `test.skip`, the context of a test takes a note.
  return test.extend("needs", { auto: true }, ({ skip }) => skip(note)) as unknown as TestAPI;
}
