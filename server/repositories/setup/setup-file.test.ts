import { expect, test } from "vitest";
import { RepositoryFile as validateFile } from "../../../generated/gateway/config-validators.js";
import { ScriptPorts } from "./clone-setup.ts";
import { hashOf, parseSetup, type SavedSetup } from "./setup-file.ts";
import { isLocalFile, proposeSetup } from "./setup-proposal.ts";

const NEW: SavedSetup = {
  ...{ kind: "folder", reviewedSetups: null, setupCommand: null, copyFiles: null },
  ...{ runCommand: null, fixCommand: null, branchPattern: null, testCommand: null, testPaths: null, testTimeLimitMs: null },
};

function parse(files: Record<string, string | Buffer | object | null>) {
  const bytesOf = (given: unknown) =>
    Buffer.isBuffer(given) ? given : Buffer.from(typeof given === "string" ? given : JSON.stringify(given));
  return parseSetup(new Map(Object.entries(files).map(([path, given]) => [path, given === null ? null : bytesOf(given)])));
}

async function propose(files: Parameters<typeof parse>[0], saved: Partial<SavedSetup> = {}, localFiles: string[] = []) {
  const detected = { commands: { setupCommand: "npm ci", testCommand: "npm test" }, packages: [] };
  return proposeSetup({ file: await parse(files), detected, localFiles }, { ...NEW, ...saved });
}

test("the encoding, comments and unknown fields of a file do not change its hash", async () => {
  const text = '\ufeff{\r\n  // Install\r\n\t"setupComand": 1, "setupCommand": "make",\r\n}';
  const file = await parse({ "diminuendo.json": Buffer.from(text, "utf16le"), "paseo.json": "{" });
  expect(hashOf(file)).toBe(hashOf({ settings: { setupCommand: "make" } }));
  expect(file?.notes).toEqual([
    expect.stringMatching(/^diminuendo.json, line 3, column 2: setupComand is not used\./),
    "paseo.json is not used, because diminuendo.json takes precedence.",
  ]);
});

test.each([
  ["diminuendo.json", '{\n  "runCommand": secret\n}', ", line 2, column 17: This is not valid JSON."],
  ["diminuendo.json", '{"a": 1\n "b": 2}', ", line 2, column 2: This is not valid JSON."],
  ["diminuendo.json", "", ", line 1, column 1: This is not valid JSON."],
  ["diminuendo.json", "\n[]", ", line 2, column 1: The file must contain an object."],
  ["diminuendo.json", '{"a": {"copyFiles": []},\n"copyFiles": ["],", 1]}', ", line 2, column 21: copyFiles/1 must be string."],
  ["diminuendo.json", null, " must be a regular file of at most 65536 bytes."],
  [".conductor/settings.toml", "[scripts]\nsetup = secret", ", line 2, column 9: This is not valid TOML."],
  ["conductor.json", '{"scripts": {"setup": "\\u0000"}}', ": The value for setupCommand must not contain a null character."],
])("%s with %j is invalid", async (path, text, problem) => {
  expect(await parse({ [path]: text })).toMatchObject({ settings: {}, problem: path + problem });
});

test("an empty command means none", async () => {
  const content = { setupCommand: "", runCommand: "make", testCommand: " " };
  expect((await parse({ "diminuendo.json": content }))?.settings).toEqual({ runCommand: "make" });
  expect(validateFile(content)).toBe(true);
});

test("Conductor's settings are layered, and replace its older file", async () => {
  const shared = `file_include_globs = "# Keys\\n.env*"
    [scripts]
    setup = "npm ci"
    archive = "drop"
    run.docs = { command = "mkdocs", args = ["serve", "-a", "a b"], options.cwd = "docs" }
    run.web = { command = "vite --port $CONDUCTOR_PORT", default = true }
    run.cloud = { command = "x", available_in = ["cloud"] }
    run.test.command = "vitest"`;
  const local = `scripts.setup = 'source env; ln -s "$CONDUCTOR_ROOT_PATH/key" .; cp -r $CONDUCTOR_ROOT_PATH/node_modules .'`;
  const files = { ".conductor/settings.toml": shared, ".conductor/settings.local.toml": local, "conductor.json": {} };
  expect(await parse(files)).toEqual({
    path: ".conductor/settings.toml",
    settings: {
      setupCommand: `bash -c 'source env; ln -sf "$CONDUCTOR_ROOT_PATH/key" .; cp -r $CONDUCTOR_ROOT_PATH/node_modules .'`,
      copyFiles: [".env*", "/key"],
      runCommand: "vite --port $CONDUCTOR_PORT",
      testCommand: "vitest",
    },
    choices: [{ name: "docs", settings: { runCommand: "cd docs && mkdocs serve -a 'a b'" } }],
    notes: [
      "Not used from .conductor/settings.toml: scripts.archive, scripts.run.cloud.",
      expect.stringContaining("conductor.json is not used"),
    ],
  });
  expect((await parse({ ...files, ".worktreeinclude": "# Keys\ra\r\n" }))?.settings.copyFiles).toEqual(["a", "/key"]);
});

test("the commands of Paseo stay apart, and a missing one is suggested", async () => {
  const web = { type: "service", command: "serve $PASEO_SERVICE_API_URL", port: 3000 };
  const file = { worktree: { setup: ["cd a", "b || c", "d # e", "f"], teardown: "x" }, scripts: { lint: { command: "x" }, web } };
  expect(await propose({ "paseo.json": file })).toMatchObject({
    settings: { setupCommand: "( cd a ) &&\n( b || c ) &&\n(\nd # e\n) &&\nf", runCommand: web.command, testCommand: "npm test" },
    notes: ["Not used from paseo.json: worktree.teardown, scripts.lint, scripts.web.port, $PASEO_SERVICE_API_URL."],
  });
});

test("local settings are proposed for copying, except for those of production", async () => {
  const ignored = [
    ".env",
    "apps/[id]/.env.local",
    "config/master.key",
    ".env.production",
    ".env.example",
    ".gemini/.env",
    "a.log",
    ".env/",
  ];
  expect(await propose({}, {}, ignored.filter(isLocalFile))).toMatchObject({
    settings: { copyFiles: ["/.env", "/apps/\\[id]/.env.local", "/config/master.key"] },
    notes: ["Not proposed for copying: .env.production."],
  });
});

test("a review is needed for a new repository, and for a file that differs from the saved settings and the last review", async () => {
  const files = { "diminuendo.json": { setupCommand: "make", copyFiles: [".env"] } };
  const { hash, settings } = await propose(files, { testCommand: "old" });
  expect(settings).toEqual(files["diminuendo.json"]);
  const needs = async (...given: Parameters<typeof propose>) => (await propose(...given)).needsReview;
  const needed = [needs({}), needs(files, { setupCommand: "make" }), needs(files, { reviewedSetups: ["newer", hash] })];
  const settled = [needs({}, { reviewedSetups: [hash] }), needs({}, { runCommand: "x" }), needs(files, { reviewedSetups: [hash] })];
  expect([await Promise.all(needed), await Promise.all(settled)]).toEqual([Array(3).fill(true), Array(3).fill(false)]);
  const atServer = await propose(files, { kind: "git", setupCommand: "make" });
  expect(atServer).toMatchObject({ needsReview: false, notes: [expect.stringContaining("only a folder")] });
});

test("each session keeps its own ports for the scripts of other tools", () => {
  const ports = new ScriptPorts();
  const ids = Array.from({ length: 200 }, (_, index) => `session-${index}`);
  const given = ids.map((id) => ports.of(id));
  expect(new Set(given).size).toBe(ids.length);
  ports.release("session-0");
  expect(ids.slice(1).map((id) => ports.of(id))).toEqual(given.slice(1));
});
