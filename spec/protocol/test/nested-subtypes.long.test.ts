import { afterAll, beforeAll, expect, test } from "vitest";
import { chat, outputsOf } from "./compile.ts";
import { GeneratedFolder } from "./generated-folder.ts";

const SPEC = chat(`
  @discriminator("kind") model Animal { name: string }
  @discriminator("breed") model Cat extends Animal { kind: "cat" }
  model Siam extends Cat { breed: "siam"; voice: string }
  model Manx extends Cat { breed: "manx"; tail: boolean }
  model Dog extends Animal { kind: "dog"; tricks: int32 }
  @discriminator("kind") model Plant {}
  @discriminator("color") model Rose extends Plant { kind: "rose" }
  model Tea extends Rose { color: "yellow"; scent: string }
  @event model Seen { type: "seen"; animal: Animal; maybe: Animal | null; any: (Animal | Plant)[]; plant?: Plant }
`);

let folder: GeneratedFolder;
let serialize: (event: object) => string;

beforeAll(async () => {
  folder = await GeneratedFolder.of(await outputsOf(SPEC, { outputs: ["typescript"] }));
  serialize = (await folder.load<{ serializeSeen: typeof serialize }>("typescript/chat/serializers.ts")).serializeSeen;
});

afterAll(() => folder[Symbol.asyncDispose]());

const SIAM = { kind: "cat", breed: "siam", name: "Si", voice: "loud" };
const MANX = { kind: "cat", breed: "manx", name: "Max", tail: false };
const DOG = { kind: "dog", name: "Rex", tricks: 3 };
const TEA = { kind: "rose", color: "yellow", scent: "sweet" };
const ALL = { voice: "SECRET", tail: true, tricks: 9, scent: "SECRET" };

test.each([SIAM, MANX, DOG])("a subtype of a subtype is written with its own fields: %o", (animal) => {
  const value = { ...ALL, ...animal };
  const written = JSON.parse(serialize({ animal: value, maybe: value, any: [value, { ...ALL, ...TEA }], plant: { ...ALL, ...TEA } }));
  expect(written).toEqual({ type: "seen", animal, maybe: animal, any: [animal, TEA], plant: TEA });
});

test.each([
  { animal: { ...SIAM, breed: "lion" } },
  { animal: { ...SIAM, kind: "cow" } },
  { maybe: { ...SIAM, breed: "lion" } },
  { any: [{ ...SIAM, breed: "lion" }] },
  { plant: { ...TEA, kind: "cow" } },
  { plant: { ...TEA, color: "red" } },
])("a subtype that does not exist is not written: %o", (wrong) => {
  expect(() => serialize({ animal: SIAM, maybe: null, any: [], ...wrong })).toThrow("The spec does not allow this value");
});

test("the generated TypeScript has no type errors", async () => {
  expect(await folder.typeErrors()).toBe("");
});
