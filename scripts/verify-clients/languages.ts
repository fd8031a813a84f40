import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../build/bundles.ts";

/** Steps that install or generate a client in an empty folder, and run a program with it. */
export interface Language {
  /** Programs that have to be installed. */
  needs: readonly string[];
  /** Contents of the program's files, by their places in the folder. */
  files: Readonly<Record<string, string>>;
  /** OpenAPI document that the generator understands best. It becomes `openapi.json`. */
  document?: "gateway.json" | "gateway-basic.json";
  build: readonly (readonly string[])[];
  /** Command that runs the program. The address of the gateway is added. */
  run: readonly string[];
}

export const PROMPT = "Hello";

const program = (name: string): string => readFileSync(join(import.meta.dirname, "programs", name), "utf8");

/** Returns the first block of a kind in the README of an SDK. */
function fromReadme(sdk: string, kind: string): string {
  return (
    readFileSync(join(ROOT, "clients", sdk, "README.md"), "utf8")
      .split(`\`\`\`${kind}\n`)[1]
      ?.split("```")[0] ?? ""
  );
}

const PROGENITOR = "progenitor@0.16.1";
const RUST_FEATURES = ["reqwest/json", "reqwest/query", "reqwest/stream", "serde/derive", "chrono/serde", "uuid/serde", "tokio/full"];

export const LANGUAGES: Readonly<Record<string, Language>> = {
  python: {
    needs: ["python3"],
    files: { "client.py": program("client.py") },
    document: "gateway.json",
    build: [
      ["python3", "-m", "venv", "venv"],
      ["venv/bin/pip", "install", "--quiet", "openapi-python-client==0.29.1"],
      ["venv/bin/openapi-python-client", "generate", "--path", "openapi.json", "--output-path", "gateway_client", "--meta", "none"],
    ],
    run: ["venv/bin/python", "client.py"],
  },
  go: {
    needs: ["go"],
    files: { "main.go": fromReadme("go", "go") },
    build: [
      ["go", "mod", "init", "example"],
      ["go", "mod", "edit", "-replace", `diminuendo=${join(ROOT, "clients/go")}`],
      ["go", "mod", "tidy"],
    ],
    run: ["go", "run", ".", "echo", PROMPT],
  },
  java: {
    needs: ["java", "mvn"],
    files: { "pom.xml": fromReadme("java", "xml"), "src/main/java/Main.java": fromReadme("java", "java") },
    build: [
      // With the unit tests, which otherwise run only with the oldest Jackson.
      ["mvn", "-q", "-f", join(ROOT, "clients/java"), "install"],
      ["mvn", "-q", "compile", "dependency:copy-dependencies"],
    ],
    run: ["java", "-cp", "target/classes:target/dependency/*", "Main", "echo", PROMPT],
  },
  rust: {
    needs: ["cargo"],
    files: { "src/main.rs": program("main.rs") },
    document: "gateway-basic.json",
    build: [
      ["cargo", "init", "--quiet", "--name", "client", "--vcs", "none"],
      ["cargo", "add", "--quiet", PROGENITOR, "futures", "regress", "serde_json"],
      ["cargo", "add", "--quiet", "reqwest", "serde", "chrono", "uuid", "tokio", "--features", RUST_FEATURES.join(",")],
      ["cargo", "build", "--quiet"],
    ],
    run: ["target/debug/client"],
  },
};
