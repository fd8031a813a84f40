import { fileURLToPath } from "node:url";
import { createTester } from "@typespec/compiler/testing";
import { expect, test } from "vitest";
import { useSample } from "../../../scripts/test/sample.ts";
import { $lib } from "../src/lib.ts";
import { GeneratedFolder } from "./generated-folder.ts";

const LIBRARIES = ["@typespec/http", $lib.name];
const tester = createTester(fileURLToPath(new URL("../../../", import.meta.url)), { libraries: LIBRARIES });

/** Ways to use a type, in which the generated modules import it. */
const ROLES: ((name: string) => string)[] = [
  (name) => `model ${name} { a?: TypeSpec.string = "x"; @jsonText v: unknown; }`,
  (name) => `@event model ${name} { type: "t0"; a: TypeSpec.int32; }`,
  (name) => `@message @handledBy("own") @reply(Done) model ${name} { type: "t0"; a?: TypeSpec.string = "x"; }`,
  (name) =>
    `@rpcMethod("own/call") @returns(Done) @access(Protocol.Access.none) @repeatable(Protocol.Repeat.read) model ${name} { a?: TypeSpec.string = "x"; }`,
];

/** Returns a protocol with all outputs, in which a type has the given name. */
function protocol(id: string, name: string, role: number): string {
  return `@protocol(#{ name: "${id}", version: 1, supportedVersions: #[1], subprotocolPrefix: "p" }) namespace Space_${id} {
    @sockets enum Gate { main: "/" }
    ${ROLES[role]?.(`\`${name}\``)}
    @event model Done { type: "done"; a: \`${name}\`; b: TypeSpec.Record<\`${name}\`>; c: \`${name}\` | TypeSpec.string; d: TypeSpec.float64; }
    @message @handledBy("some") @reply(Done) model Do { type: "do"; a: \`${name}\`; b?: TypeSpec.int32 = 5; }
    @rpcMethod("some/call") @returns(Done) @access(Protocol.Access.none) @repeatable(Protocol.Repeat.read) model Ask { a: \`${name}\`; }
    @rpcNotification("told") model Told { a: \`${name}\`; }
  }`;
}

/** Compiles a program. Returns the files, and the names of types that the compiler rejects. */
async function compiled(protocols: readonly string[]): Promise<{ outputs: Record<string, string>; refused: string[] }> {
  const program = [...LIBRARIES.map((name) => `import "${name}";`), "using Protocol;", ...protocols].join("\n");
  const [{ outputs }, diagnostics] = await tester.emit($lib.name, { outputs: ["typescript"] }).compileAndDiagnose(program);
  expect(diagnostics.filter(({ code }) => code !== `${$lib.name}/no-identifier`)).toEqual([]);
  return { outputs, refused: diagnostics.map(({ message }) => /"(.*?)"/.exec(message)?.[1] ?? "") };
}

/** Returns the names that generated modules declare or import, and those of global types that they use. */
function namesIn(files: Readonly<Record<string, string>>): Set<string> {
  const modules = Object.entries(files).filter(([path]) => path.endsWith(".ts") && !path.includes("/runtime/"));
  const code = modules.map(([, text]) => text.replace(/\/\*[\s\S]*?\*\//g, ""));
  const declared = /(?:const|function|interface|type) (\w+)|^ {2}(\w+),$|import (?:type )?\{ (.*) \}|\b([A-Z]\w*)</gm;
  return new Set([...code.join("\n").matchAll(declared)].flatMap((match) => match.slice(1).join(" ").match(/\w+/g) ?? []));
}

const sample = await compiled(ROLES.map((_, role) => protocol(`sample${role}`, "Sample", role)));
const OWN = new Set(["Ask", "Do", "Done", "Told"]);
const CANDIDATES = [...namesIn(sample.outputs)].filter((name) => !OWN.has(name));
const NAMES = [...new Set(["Promise", "Sample", ...useSample().oneIn(6, CANDIDATES)])];

test("a type may have any name that the generated code declares or uses, or is rejected", async () => {
  const protocols = NAMES.flatMap((name, index) => ROLES.map((_, role) => protocol(`p${index}_${role}`, name, role)));
  const { outputs, refused } = await compiled(protocols);
  await using folder = await GeneratedFolder.of(outputs);
  expect(await folder.typeErrors()).toBe("");
  expect(refused).toContain("Promise");
  expect(refused).not.toContain("Sample");
  expect(new Set(refused).size).toBeLessThan(NAMES.length);
}, 300_000);
