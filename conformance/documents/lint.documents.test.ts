import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { Ajv2020 } from "ajv/dist/2020.js";
import { expect, test } from "vitest";
import { useSample } from "../../scripts/test/sample.ts";
import { GENERATED, HERE, QUICK_AJV, runScript } from "./testing/commands.ts";

const REDOCLY = "node_modules/@redocly/cli/bin/cli.js";
const SPECTRAL = "node_modules/@stoplight/spectral-cli/dist/index.js";
const documentsIn = (folder: string) => readdirSync(join(GENERATED, folder)).map((file) => join(GENERATED, folder, file));
const OPENAPI = [...documentsIn("openapi"), ...documentsIn("../server/dist/docs/openapi")];
// Each API has three dialects of one document, and Spectral takes ten times as long as Redocly.
const FOR_SPECTRAL = [...useSample().oneIn(3, OPENAPI), ...documentsIn("asyncapi")];
/** A document without a summary and an answer. It shows that the linter is not blind. */
const SPOILT = join(HERE, "testing/spoilt-openapi.json");

test("Redocly has nothing to say of the OpenAPI documents, and rejects a spoilt one", async () => {
  const { stdout } = await runScript(REDOCLY, "lint", "--format", "json", ...OPENAPI, SPOILT);
  const reports = stdout.split(/(?<=^\})\s*(?=\{)/m).map((report) => JSON.parse(report) as { totals: { errors: number } });
  expect(reports.pop()?.totals.errors).toBeGreaterThan(0);
  expect(reports).toMatchObject(OPENAPI.map(() => ({ problems: [], totals: { errors: 0, warnings: 0, ignored: 0 } })));
});

test("Spectral has nothing to say of the OpenAPI and AsyncAPI documents, and rejects a spoilt one", {
  timeout: FOR_SPECTRAL.length * 300_000,
}, async () => {
  const options = ["--ruleset", "spectral.yaml", "--format", "json", "--fail-on-unmatched-globs"];
  const { code, stdout, stderr } = await runScript(...QUICK_AJV, SPECTRAL, "lint", ...options, ...FOR_SPECTRAL, SPOILT);
  expect([code, stderr]).toEqual([1, ""]);
  const problems = JSON.parse(stdout) as { source: string }[];
  expect(problems.filter(({ source }) => source !== SPOILT)).toEqual([]);
  expect(problems).not.toEqual([]);
});

test("every JSON Schema is one of draft 2020-12, and leads nowhere that is not there", () => {
  for (const folder of ["json-schema", "json-schema/concordance"]) {
    const ajv = new Ajv2020({ strict: false, validateFormats: false });
    const files = documentsIn(folder).filter((path) => path.endsWith(".json"));
    expect(files.length).toBeGreaterThan(80);
    const schemas = files.map((path) => JSON.parse(readFileSync(path, "utf8")) as { $id: string; $schema: string });
    for (const schema of schemas) {
      expect(schema.$schema).toBe("https://json-schema.org/draft/2020-12/schema");
      expect([schema.$id, ajv.validateSchema(schema), ajv.errors ?? []]).toEqual([schema.$id, true, []]);
      ajv.addSchema(schema);
    }
    for (const { $id } of schemas) expect(ajv.getSchema($id)).toBeTypeOf("function");
  }
});
