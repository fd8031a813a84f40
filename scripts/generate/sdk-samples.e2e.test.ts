import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { GATEWAY } from "../../spec/test/gateway-model.ts";
import type { OpenApi } from "./openapi.ts";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
const { paths } = JSON.parse(readFileSync(join(ROOT, "generated/openapi/gateway.json"), "utf8")) as OpenApi;

// The tests of the Python SDK check the other samples.
test("every endpoint has a sample in TypeScript that compiles", async () => {
  const folder = await temporaryFolder();
  const samples = GATEWAY.operations.map(({ resource, name, method, path }) => [
    `${resource}-${name}`,
    paths[path]?.[method.toLowerCase()]?.["x-codeSamples"]?.find(({ lang }) => lang === "TypeScript")?.source ?? "sampleIsMissing;",
  ]);
  const wrong = 'import { RestClient } from "@diminuendo/sdk";\nnew RestClient({ url: "" }).sessions.read({});';
  for (const [name, source = ""] of [...samples, ["wrong", wrong]]) writeFileSync(join(folder, `${name}.mts`), source);
  const compilerOptions = {
    paths: { "@diminuendo/sdk": [join(ROOT, "clients/typescript/src/index.ts")] },
    typeRoots: [join(ROOT, "node_modules/@types")],
  };
  const config = { extends: join(ROOT, "clients/typescript/tsconfig.json"), compilerOptions, include: ["*.mts"], exclude: [] };
  writeFileSync(join(folder, "tsconfig.json"), JSON.stringify(config));
  const { stdout } = spawnSync(process.execPath, [join(ROOT, "node_modules/typescript/bin/tsc")], { cwd: folder, encoding: "utf8" });
  expect(stdout.split("\n").filter((line) => /^\S/.test(line))).toEqual([expect.stringMatching(/^wrong\.mts/)]);
});
