import { execFile } from "node:child_process";
import { mkdtemp, readdir, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { Parser } from "@asyncapi/parser";
import { validateOpenRPCDocument } from "@open-rpc/schema-utils-js";
import { afterAll, expect, test } from "vitest";

/* The official validators judge what the TypeSpec library writes for ten public protocols. */

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
const folder = await mkdtemp(join(tmpdir(), "public-protocols-"));
afterAll(() => rm(folder, { recursive: true, force: true }));

const compiler = join(ROOT, "node_modules/@typespec/compiler/cmd/tsp.js");
const output = `@diminuendo/typespec-protocol.emitter-output-dir=${folder}`;
await promisify(execFile)(process.execPath, [compiler, "compile", join(ROOT, "spec/protocol/examples"), "--option", output]);

const parser = new Parser();
const asyncApis = await readdir(join(folder, "asyncapi"));
const openRpcs = await readdir(join(folder, "openrpc"));

test("each protocol has a document", () => {
  expect([...asyncApis, ...openRpcs]).toHaveLength(10);
});

test.each(asyncApis)("the AsyncAPI parser has nothing to say of %s", async (file) => {
  const { diagnostics } = await parser.parse(await readFile(join(folder, "asyncapi", file), "utf8"));
  expect(diagnostics).toEqual([]);
});

test.each(openRpcs)("OpenRPC's validator accepts %s", async (file) => {
  expect(validateOpenRPCDocument(JSON.parse(await readFile(join(folder, "openrpc", file), "utf8")))).toBe(true);
});
