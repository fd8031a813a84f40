import { fileURLToPath } from "node:url";
import { createTester } from "@typespec/compiler/testing";
import { expect, test } from "vitest";
import { $lib } from "../src/lib.ts";

const LIBRARIES = ["@typespec/http", "@typespec/versioning", $lib.name];
const tester = createTester(fileURLToPath(new URL("../../../", import.meta.url)), { libraries: LIBRARIES });

async function complaints(code: string): Promise<string[]> {
  const diagnostics = await tester.emit($lib.name, { outputs: ["typescript"] }).diagnose(`
    ${LIBRARIES.map((name) => `import "${name}";`).join("\n")}
    using Protocol; using TypeSpec.Versioning;
    @versioned(Versions) @protocol(#{ name: "p", version: 1, supportedVersions: #[1], subprotocolPrefix: "p.v" }) namespace P;
    enum Versions { v1, v2 }
    @event model Done { type: "done" }
    ${code}
  `);
  return diagnostics.map(({ message }) => message);
}

const MISSING = '"Ring" requires a property "type" with a string literal, which is its name on the wire.';

test.each([
  '@event model Ring { @visibility(Lifecycle.Create) type: "ring" }',
  '@event model Ring { @invisible(Lifecycle) type: "ring" }',
  '@event model Ring { @removed(Versions.v2) type: "ring" }',
  '@message @reply(Done) model Ring { @visibility(Lifecycle.Read) type: "ring" }',
  'model Base { @invisible(Lifecycle) type: "ring" } @event model Ring extends Base {}',
])("a name that is not sent is none: %s", async (code) => {
  expect(await complaints(code)).toEqual([MISSING]);
});

test.each([
  '@event model Ring { @visibility(Lifecycle.Read) type: "ring" }',
  '@event model Ring { @added(Versions.v2) type: "ring" }',
  '@removed(Versions.v2) @event model Ring { type: "ring" }',
  '@message @reply(Done) model Ring { @visibility(Lifecycle.Create) type: "ring" }',
])("a name that is sent is one: %s", async (code) => {
  expect(await complaints(code)).toEqual([]);
});
