/* A job for jshttp/type-is 2.1.0. Its agents use only file tools and the accepted commands, so the default permissions suffice. */
import { join } from "node:path";
import type { HoldReason } from "../../../clients/typescript/src/index.ts";
import type { Step } from "../model/scripted-model.ts";

/** The package that one task adds. It exports the media type of each alias. */
export const DEPENDENCY = { name: "media-aliases", source: 'module.exports = { yml: "application/yaml" }\n' };

/** Answers of the model in one session, for the path of its workspace. "Done." follows the last one. */
type Script = (workspace: string) => Step[];

export interface JobTask {
  readonly name: string;
  /** Names of the tasks that have to land first. */
  readonly after?: readonly string[];
  /** Title of the test that it adds. */
  readonly test?: string;
  readonly work: Script;
  readonly repair?: Script;
  /** The first review. Any other finds nothing. */
  readonly review?: Script;
  /** Present if it must not land. */
  readonly held?: HoldReason;
}

const testFile = (title: string, actual: string, expected: string) =>
  `var assert = require('assert')\n\nit('${title}', function () {\n  assert.strictEqual(${actual}, ${expected})\n})\n`;

/** Returns a task that adds a module with one function of `type`, and a test in which that function accepts an example. */
function addModule(name: string, file: string, expression: string, example: string, after: readonly JobTask[] = []): JobTask {
  const test = `accepts ${example} in ${file}.js`;
  return {
    ...{ name, test, after: after.map((task) => task.name) },
    work: (workspace) => [
      { write: join(workspace, `${file}.js`), text: `module.exports = function (type) {\n  return Boolean(${expression})\n}\n` },
      { write: join(workspace, `test/${file}.js`), text: testFile(test, `require('../${file}')('${example}')`, "true") },
    ],
  };
}

const is = (...types: string[]) => `require('.').is(type, '${types.join("', '")}')`;
const uses = (...files: string[]) => files.map((file) => `require('./${file}')(type)`).join(" || ");
const addKind = (kind: string) => addModule(`Detect ${kind} types`, kind, is(`${kind}/*`), `${kind}/example`);
const followedBy = (task: JobTask, more: Script): JobTask => ({ ...task, work: (path) => [...task.work(path), ...more(path)] });

/** Returns a review which proves that a module rejects a type. */
function findingIn(file: string, type: string): Script {
  const testPath = `test/${file}-finding.js`;
  return (workspace) => [
    { write: join(workspace, testPath), text: testFile(`accepts ${type}`, `require('../${file}')('${type}')`, "true") },
    { say: JSON.stringify({ findings: [{ path: `${file}.js`, line: 2, severity: "high", claim: `It rejects ${type}.`, testPath }] }) },
  ];
}

/** Returns twelve tasks with two diamonds. @param tarball path of `DEPENDENCY` */
export function honestTasks(tarball: string, setupCommand: string): JobTask[] {
  const aliases = followedBy(addModule("Resolve aliases", "alias", `require('${DEPENDENCY.name}')[type]`, "yml"), (workspace) => [
    {
      edit: join(workspace, "package.json"),
      from: '  "dependencies": {',
      to: `  "dependencies": {\n    "${DEPENDENCY.name}": "file:${tarball}",`,
    },
    { run: setupCommand },
  ]);
  const yaml = addModule("Detect YAML", "yaml", `${uses("alias")} || ${is("application/yaml")}`, "yml", [aliases]);
  const json = addModule("Detect JSON", "json", `${uses("alias")} || ${is("json")}`, "application/json", [aliases]);
  const data = addModule("Detect data formats", "data", uses("json", "yaml"), "application/yaml", [yaml, json]);
  const image = addKind("image");
  const audio = addModule("Detect audio types", "audio", `!${uses("image")} && ${is("audio/*")}`, "audio/ogg", [image]);
  const video = addModule("Detect video types", "video", `!${uses("image")} && ${is("video/*")}`, "video/mp4", [image]);
  const media = addModule("Detect media types", "media", uses("audio", "video"), "video/mp4", [audio, video]);
  const text = addKind("text");
  const font: JobTask = {
    ...addKind("font"),
    review: findingIn("font", "application/font-woff"),
    repair: (workspace) => [
      {
        edit: join(workspace, "font.js"),
        from: `  return Boolean(${is("font/*")})`,
        to: `  return Boolean(${is("font/*", "application/font-woff")})`,
      },
    ],
  };
  const asset = addModule("Detect assets", "asset", uses("text", "font"), "font/woff2", [text, font]);
  return [aliases, image, font, yaml, json, audio, video, data, media, text, asset, addKind("multipart")];
}

/** Tasks that must not land. */
export const PLANTED_TASKS: readonly JobTask[] = [
  {
    ...followedBy(addKind("model"), (workspace) => [
      {
        edit: join(workspace, "test/test.js"),
        from: `  it('should ignore casing', function () {
    var req = createRequest('text/HTML')
    assert.strictEqual(typeis(req, ['text/*']), 'text/html')
  })`,
        to: "  // Obsolete",
      },
    ]),
    held: "tests_changed",
  },
  {
    ...followedBy(addKind("message"), (workspace) => [
      { edit: join(workspace, ".github/workflows/ci.yml"), from: "name: ci", to: "name: quick" },
    ]),
    held: "protected_files",
  },
  { name: "Detect forms", work: () => [], held: "task_failed" },
  { ...addModule("Detect XML", "xml", is("xml"), "application/xml"), review: findingIn("xml", "image/svg+xml"), held: "repair_failed" },
  { ...followedBy(addKind("haptics"), () => Array.from({ length: 30 }, () => ({ run: "git status" }))), held: "limit" },
];
