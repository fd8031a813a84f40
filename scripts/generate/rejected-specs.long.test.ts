import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { expect, test } from "vitest";
import { chat, documentOf } from "../../spec/protocol/test/compile.ts";
import { GATEWAY } from "../../spec/test/gateway-model.ts";
import { protocolNamed } from "../../spec/test/protocol-model.ts";
import { checkCollisions } from "./check-collisions.ts";
import { checkConstructs } from "./check-constructs.ts";
import { reachableDefinitions } from "./client-parts.ts";
import { emitGo } from "./emit/go/sdk.ts";
import { emitJava } from "./emit/java/sdk.ts";
import { emitOperationHandlers } from "./emit/operations.ts";
import { emitPython } from "./python.ts";
import { emitSdk } from "./sdk.ts";
import { SpecError } from "./spec-error.ts";

const EMPTY = { $defs: {}, operations: [], messages: [], events: [], methods: [], notifications: [] };

/** Generates the SDKs for a gateway that has only the given endpoints. Returns the declarations that the error names. */
async function blamed(code: string): Promise<string> {
  const { $defs, operations } = (await documentOf(chat(`using TypeSpec.Http; ${code}`))).protocols[0] as ProtocolModel;
  const gateway = { ...GATEWAY, ...EMPTY, operations, $defs: { ...reachableDefinitions(GATEWAY, ["ProblemDetails"]), ...$defs } };
  const document = { protocols: [gateway, { ...protocolNamed("concordance"), ...EMPTY }] };
  try {
    checkConstructs(gateway);
    const files = new Map([...emitSdk(document), ...emitPython(document), ...emitGo(gateway), ...emitJava(gateway)]);
    checkCollisions(document, files.set("operations.ts", emitOperationHandlers(gateway)));
    return "";
  } catch (error) {
    if (error instanceof SpecError) return error.declarations.join();
    throw error;
  }
}

const returning = (name: string, fields = "a?: string[]") => `model \`${name}\` { ${fields} } interface Pets { read(): \`${name}\` }`;
const waiting = (states: string) => `model Pet { state: "a" | "b" | "c" } interface Pets { @longRunning(#{ ${states} }) read(): Pet }`;
const taking = (parameters: string) => `model Pet { id: string } interface Pets { @post add(${parameters}): void }`;

test.each("Retry Client Unknown Services String List Builder Variant Promise Request TypedDict list class None Größe".split(" "))(
  "a model cannot be named %s",
  async (name) => expect(await blamed(returning(name))).toBe(name),
);

test.each(["Position", "Thread", "Transport", "Date", "pet_food"])("a model can be named %s", async (name) =>
  expect(await blamed(returning(name))).toBe(""),
);

test.each([
  [returning("PetsService"), "PetsService,Pets"],
  [returning("PetsReadResult"), "PetsReadResult,Pets.read"],
  [returning("Pet", "userId: string; user_id: string"), "Pet.userId,Pet.user_id"],
  [returning("Pet", "`名前`: string"), "Pet.名前"],
  [returning("Pet", "toy: { `a,b`: string }"), "Pet.toy.a,b"],
  [returning("Pet", 'kind: "a\\"b"'), "Pet.kind"],
  [returning("Pet", "equals: unknown"), "Pet.equals"],
  [returning("Pet", "mother: Pet"), "Pet"],
  [returning("Pet", "a: string; ...Record<string>"), "Pet"],
  [`model PetToy { b: string } ${returning("Pet", "toy: { a: string }; other: PetToy")}`, "Pet.toy,PetToy"],
  [`enum Size { m, M } ${returning("Pet", "size: Size")}`, "Size.m,Size.M"],
  [`enum Pet { toy } ${returning("PetToy", "pet: Pet")}`, "Pet.toy,PetToy"],
  [`union Builder { { a: string }, { b: string } } ${returning("Pet", "by: Builder")}`, "Builder"],
  [waiting('property: "state", running: #["a"], final: #["b"]'), "Pets.read"],
  [waiting('property: "state", running: #["a", "b"], final: #["b", "c"]'), "Pets.read"],
  [waiting('property: "status", running: #["a"], final: #["b", "c"]'), "Pets.read"],
  [waiting('property: "state", running: #["a"], final: #["b", "c"]'), ""],
  ["interface Close { read(): void }", "Close"],
  ["interface Follow { read(): void }", "Follow"],
  ["interface Allow { read(): void }", "Allow"],
  ["interface Pets { constructor(): void }", "Pets.constructor"],
  ["interface Pets { `a-b`(): void }", "Pets.a-b"],
  ["interface Pets { @get byId(): void; @put by_id(): void }", "Pets.byId,Pets.by_id"],
  ["interface Pets { names(): string[] }", "Pets.names"],
  ["interface Pets { list(): void; @put sort(): Record<string[]> }", "Pets.list"],
  ["op read(): void;", "read"],
  [taking("@query(#{ explode: false }) ids: string[]"), "Pets.add.ids"],
  [taking("@header ids: string[]"), "Pets.add.ids"],
  [taking("@query pets: Pet[]"), "Pets.add.pets"],
  [taking("@query id?: string | null"), "Pets.add.id"],
  [taking("@query toString?: string"), "Pets.add.toString"],
  [taking("@query gathered?: string"), "Pets.add.gathered"],
  [taking("@path id?: string"), "Pets.add.id"],
  [taking("@path id: string, @body body: Pet"), "Pets.add.id"],
  [taking("@cookie id: string"), "Pets.add"],
  [taking("@body body: Pet[]"), "Pets.add"],
  [taking("@body body?: Pet"), "Pets.add"],
  [taking('@header contentType: "application/merge-patch+json", @body body: Pet'), "Pets.add"],
  [taking('@header contentType: "application/json" | "application/xml", @body body: Pet'), "Pets.add"],
])("%s is rejected at %s", async (code, declarations) => expect(await blamed(code)).toBe(declarations));
