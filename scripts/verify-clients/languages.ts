import { homedir } from "node:os";
import { join } from "node:path";

/** Steps that generate, compile and run a client in an empty folder. */
export interface Language {
  /** Programs that have to be installed. */
  needs: readonly string[];
  /** Example program in `programs/`, with its place in the folder. */
  program: readonly [name: string, place: string];
  /** OpenAPI document that the generator understands best. */
  document: "gateway.json" | "gateway-3.0.json" | "gateway-basic.json";
  /** Commands that generate and compile. The document is `openapi.json`. */
  build: readonly (readonly string[])[];
  /** Command that runs the program. The address of the gateway is added. */
  run: readonly string[];
}

const OPENAPI_GENERATOR = "7.27.0";
const JAR = `org/openapitools/openapi-generator-cli/${OPENAPI_GENERATOR}/openapi-generator-cli-${OPENAPI_GENERATOR}.jar`;
const JAVA_OPTIONS = "disallowAdditionalPropertiesIfNotPresent=false,containerDefaultToNull=true";
const OAPI_CODEGEN = "github.com/oapi-codegen/oapi-codegen/v2/cmd/oapi-codegen@v2.9.0";
const PROGENITOR = "progenitor@0.16.1";
const RUST_FEATURES = ["reqwest/json", "reqwest/query", "reqwest/stream", "serde/derive", "chrono/serde", "uuid/serde", "tokio/full"];

export const LANGUAGES: Readonly<Record<string, Language>> = {
  python: {
    needs: ["python3"],
    program: ["client.py", "client.py"],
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
    program: ["main.go", "main.go"],
    document: "gateway.json",
    build: [
      ["go", "mod", "init", "example"],
      ["go", "run", OAPI_CODEGEN, "-config", join(import.meta.dirname, "programs/oapi-codegen.yaml"), "openapi.json"],
      ["go", "mod", "tidy"],
      ["go", "build", "-o", "client", "."],
    ],
    run: ["./client"],
  },
  java: {
    needs: ["java", "mvn"],
    program: ["Main.java", "src/main/java/Main.java"],
    document: "gateway-3.0.json",
    build: [
      [
        ...["mvn", "--quiet", "--batch-mode", "dependency:get", "-Dtransitive=false"],
        `-Dartifact=org.openapitools:openapi-generator-cli:${OPENAPI_GENERATOR}`,
      ],
      [
        ...["java", "-jar", join(homedir(), ".m2/repository", JAR), "generate", "-i", "openapi.json", "-o", "."],
        ...["-g", "java", "--library", "native", "--additional-properties", JAVA_OPTIONS],
      ],
      ["mvn", "--quiet", "--batch-mode", "compile", "dependency:copy-dependencies", "-DoutputDirectory=target/libraries"],
    ],
    run: ["java", "-cp", "target/classes:target/libraries/*", "Main"],
  },
  rust: {
    needs: ["cargo"],
    program: ["main.rs", "src/main.rs"],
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
