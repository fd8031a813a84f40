import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { TaskPlan } from "../../../generated/gateway/file-shapes.ts";
import { readJson } from "./json-file.ts";

function fileWith(content: string | Buffer): string {
  const folder = mkdtempSync(join(tmpdir(), "json-file-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "plan.json"), content);
  return join(folder, "plan.json");
}

test.each([
  ["a byte order mark", '\ufeff{"name": "é"}'],
  ["UTF-16", Buffer.from('\ufeff{"name": "é"}', "utf16le")],
  ["comments and a trailing comma", '{\r\n  // A note\r\n  "name": "é", /* another */\r\n}'],
  ["$schema", '{"$schema": "TaskPlan.json", "name": "é"}'],
])("a file may have %s", (_, content) => {
  expect(readJson(fileWith(content), TaskPlan)).toEqual({ name: "é" });
});

test("an unknown field is rejected with the nearest name", () => {
  expect(() => readJson(fileWith('{"tasks": [{"changes_tests": []}]}'), TaskPlan)).toThrow(
    "plan.json: tasks/0/changes_tests is not a known field. The nearest known one is changesTests.",
  );
});
