import { mkdirSync, writeFileSync } from "node:fs";
import { git } from "../ci/changes.ts";

const FOLDER = "node_modules/.cache";
/** The code that implements the spec. Tests, tools and the other clients would more than double the time. */
const SOURCES = ["server", "concordance", "generated", "clients/typescript/src"];
const TESTS = [
  "**/*.test.ts",
  "**/test",
  "**/testing",
  "**/dist",
  "**/e2e",
  "**/simulation",
  "concordance/chaos",
  "concordance/differential",
];
const CHECKED_IF_CHANGED = /^(server|concordance|clients|packages)\/.*\.tsx?$/;

/** Writes a project for the compiler with the sources of the servers and of the SDK, and the changed files. Returns its path. */
export function writeTypeProject(changes: readonly string[]): string {
  const fromFolder = (paths: readonly string[]) => paths.map((path) => `../../${path}`);
  // A changed file may need these without importing them.
  const ambient = git(["grep", "-l", "^declare module", "--", "*.ts"]).split("\n");
  const project = {
    extends: "../../tsconfig.json",
    // Without comments, the edit of one does not count as a change for the files that import it.
    compilerOptions: { incremental: true, removeComments: true },
    include: fromFolder(SOURCES),
    exclude: fromFolder(TESTS),
    files: fromFolder([...ambient, ...changes.filter((path) => CHECKED_IF_CHANGED.test(path))]),
  };
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(`${FOLDER}/spec-check.json`, JSON.stringify(project));
  return `${FOLDER}/spec-check.json`;
}
