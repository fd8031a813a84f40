import { fileURLToPath } from "node:url";
import { createTester } from "@typespec/compiler/testing";
import { getOpenAPI3 } from "@typespec/openapi3";
import { expect, test } from "vitest";
import { useSample } from "../../../scripts/test/sample.ts";
import { $lib } from "../src/lib.ts";
import type { ProtocolDocument } from "../src/model.ts";
import { Canonical, renamed, type Schemas } from "./oracle/canonical.ts";
import { RandomSpec } from "./oracle/random-spec.ts";

const sample = useSample();
/** Number of specs. To search for differences, set another `SEED` and more `RUNS`. */
const RUNS = sample.size(1, 5, "RUNS");
const SIZE = 40;

const LIBRARIES = ["@typespec/http", "@typespec/openapi3", "@typespec/versioning", $lib.name];
const tester = createTester(fileURLToPath(new URL("../../../", import.meta.url)), { libraries: LIBRARIES });

/** Compiles types with both emitters. The server sends some of them, and clients the others. */
async function compiled(spec: RandomSpec): Promise<{ own: Schemas; openApi: Schemas }> {
  const isSent = (index: number) => index % 2 === 0;
  const program = `${LIBRARIES.map((name) => `import "${name}";`).join("\n")}
    using Protocol; using TypeSpec.Http; using TypeSpec.Versioning;
    @service(#{ title: "Random" }) @versioned(Versions)
    @protocol(#{ name: "random", version: 1, supportedVersions: #[1], subprotocolPrefix: "r" })
    namespace Random;
    enum Versions { v1, v2 }
    model Page<T> { items: T[]; }
    ${spec.code}
    ${spec.names.map((name, index) => `model Holder${index} { held: ${name}; }`).join("\n")}
    ${spec.names
      .map((_, index) =>
        isSent(index)
          ? `@route("/${index}") @get op get${index}(): Holder${index};`
          : `@route("/${index}") @put op put${index}(@body body: Holder${index}): void;`,
      )
      .join("\n")}`;
  const [result, diagnostics] = await tester.emit($lib.name, { outputs: ["protocol"] }).compileAndDiagnose(program);
  expect(diagnostics.filter(({ severity }) => severity === "error").map(({ message }) => message)).toEqual([]);
  // OpenAPI's emitter omits the reason for a deprecation.
  const withoutReason = (key: string, value: unknown) => (key === "description" && value === "Deprecated: Old" ? undefined : value);
  const { protocols } = JSON.parse(result.outputs["protocol.json"] ?? "", withoutReason) as ProtocolDocument;
  const [service] = await getOpenAPI3(result.program, { "openapi-versions": ["3.1.0"], "omit-unreachable-types": true } as object);
  const latest = service?.versioned ? service.versions.at(-1) : service;
  const own = protocols[0]?.$defs as Schemas;
  const document = latest?.document as unknown as { components: { schemas: Schemas } } | undefined;
  return { own, openApi: renamed(document?.components.schemas ?? {}, own) };
}

test.each(Array.from({ length: RUNS }, (_, run) => sample.seed + run))(
  "random types are described as by TypeSpec's own OpenAPI emitter (SEED=%d)",
  async (seed) => {
    const { own, openApi } = await compiled(new RandomSpec(seed, SIZE));
    const names = Object.keys(own);
    // Names of arrays are written in place, because OpenAPI's emitter does so in some places.
    const referenced = names.filter((name) => own[name]?.type !== "array");
    const [ours, theirs] = [new Canonical(own, referenced), new Canonical(openApi, referenced)];
    expect(names.length).toBeGreaterThan(SIZE);
    expect(names.filter((name) => !(name in openApi))).toEqual([]);
    for (const name of names) expect({ [name]: ours.definition(name) }).toEqual({ [name]: theirs.definition(name) });
  },
  60_000,
);
