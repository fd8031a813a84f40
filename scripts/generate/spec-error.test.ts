import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { readExampleFiles } from "../../spec/example-loader.ts";
import { schemasOf } from "../../spec/protocol/src/emit/validators.ts";
import { uncached } from "./cache.ts";
import { describeFailure, operationError, SpecError } from "./spec-error.ts";
import { validatorCode } from "./validators.ts";

const SPEC = `namespace Shop;

/** Mentions model Pet. */
model Owner { list: Pet[] }
model Pet { name: string }
interface Pets {
  @get
  list(@query name: string): Pet[];
}
`;

async function described(error: unknown): Promise<string> {
  const root = await temporaryFolder();
  mkdirSync(join(root, "spec"));
  writeFileSync(join(root, "spec/pets.tsp"), SPEC);
  return describeFailure(root, error);
}

test.each([
  [new SpecError("Pet", "Pet is wrong."), "spec/pets.tsp:5:7 - error: Pet is wrong."],
  [operationError({ resource: "Pets", name: "list" }, "is wrong."), "spec/pets.tsp:8:3 - error: Pets.list is wrong."],
  [new SpecError("Pets.list.name", "Wrong."), "spec/pets.tsp:8:15 - error: Wrong."],
  [new SpecError(["Owner.inherited", "PetCreateOrUpdate"], "Wrong."), "spec/pets.tsp:4:7 or spec/pets.tsp:5:7 - error: Wrong."],
  [new SpecError("Toy", "Toy is missing."), "Toy is missing."],
  [new Error("The spec lacks a limit."), "The spec lacks a limit."],
])("%s is reported at its declaration if there is one, and without a stack trace", async (error, expected) => {
  expect(await described(error)).toBe(expected);
});

test("a defect of the generator keeps its stack trace", async () => {
  expect(await described(new TypeError("x is not a function"))).toContain("spec-error.test.ts");
});

test("a schema that Ajv rejects is reported at the type that has it, not at those that contain it", async () => {
  const $defs = { Owner: { type: "object", properties: { pet: { $ref: "#/$defs/Pet" } } }, Pet: { type: "string", "x-unknown": 1 } };
  const protocol = { name: "shop", $defs } as unknown as ProtocolModel;
  const error = await validatorCode(uncached, "validators", protocol, schemasOf(protocol, ["Owner"]), {}).catch((thrown) => thrown);
  expect(await described(error)).toMatch(/^spec\/pets\.tsp:5:7 - error: Pet cannot be validated: .*x-unknown"$/);
});

test("an example that is not JSON is reported with its file and line", async () => {
  const folder = await temporaryFolder();
  writeFileSync(join(folder, "Pet.json"), '{\n  "valid-full": {},\n}\n');
  expect(() => readExampleFiles(folder)).toThrow(/Pet\.json:3:1 - error: /);
});
