import { expect, test } from "vitest";
import { detectSetup } from "../../packages/project-setup/detect-setup.ts";
import { cpuTimeOf } from "../../scripts/test/clock.ts";
import { describeRunning } from "../agents/model/tools/command-tool.ts";
import { csvCell } from "../core/util/escaping.ts";
import { parsedRecord } from "../core/util/json.ts";
import { hasNothingToReport } from "../features/automations/answer.ts";
import { digestOf } from "../features/search/text/output-digest.ts";
import { requestedRange } from "../files/uploads/file-response.ts";
import { removeOverwritten, START } from "../sessions/agent/output/printed-lines.ts";
import { promptTitle } from "../sessions/session-naming.ts";
import { parseForwarded } from "../transports/http/reverse-proxies.ts";
import { decode } from "../transports/pipeline/decode.ts";

const long = (unit: string) => unit.repeat(100_000 / unit.length);
const objects = () => `{"a":[${"{},".repeat(3_000_000)}0]}`;
const lines = (count: number, line: (index: number) => string) => Array.from({ length: count }, (_, index) => `${line(index)}\n`).join("");

/** Detects the commands of a repository with some files and equal workflows. Each has less than the 64 KiB that are read. */
function detectWith(files: Record<string, string>, workflow: string, count = 1): unknown {
  const workflows = Array.from({ length: count }, (_, index) => [`.github/workflows/${index}.yml`, workflow] as const);
  return detectSetup(new Map([...Object.entries(files), ...workflows]));
}

test.each<[string, () => unknown]>([
  ["a frame of empty objects", () => decode(Buffer.from(objects()), false)],
  ["an agent's line of empty objects", () => parsedRecord(objects())],
  ["a title of brackets", () => promptTitle(long(`${"[".repeat(6000)}\n`))],
  ["a cell of spaces", () => csvCell(`a${long(" ")}=`)],
  ["an answer of underscores", () => hasNothingToReport(`a${long("_")}a`)],
  ["a range of spaces", () => requestedRange(`bytes=${long(" ")}a`, 1)],
  ["a Forwarded header of spaces", () => parseForwarded({ forwarded: `for=a${long(" ")}a` })],
  ["output of line separators", () => describeRunning(long("\u2028"), 100)],
  ["output of unfinished terminal titles", () => describeRunning(long("\u001b]0;"), 100)],
  ["searched output of unfinished terminal titles", () => digestOf(long("\u001b]0;"))],
  ["output of carriage returns", () => removeOverwritten("a\r".repeat(1_000_000), START)],
  ["output of different styles", () => removeOverwritten(Array.from({ length: 11_000 }, (_, n) => `\u001b[${n}m`).join(""), START)],
  ["many workflows of short steps", () => detectWith({ "go.mod": "" }, "- run: a\n".repeat(7000), 200)],
  ["workflows with a long head", () => detectWith({}, `${"working-directory\n".repeat(1800)}jobs:\n a:\n${"- a:\n".repeat(6000)}`, 4)],
  [
    "calls of a Python tool that is not installed",
    () =>
      detectWith(
        { "requirements.txt": "'myp\n".repeat(13_000) },
        lines(6000, (n) => `mypy ${n}`),
      ),
  ],
  [
    "calls of a Node.js tool that is not installed",
    () =>
      detectWith(
        { "package.json": `{"devDependencies":{${lines(3800, (n) => `"type${100_000 + n}":0,`)}"a":0}}` },
        lines(7000, (n) => `tsc ${n}`),
      ),
  ],
  [
    "calls of many targets of make",
    () =>
      detectWith(
        { Makefile: lines(9000, (n) => `b${n}:`) },
        lines(220, (n) => `make ${"a ".repeat(140)}${n}`),
      ),
  ],
])("%s takes little CPU time", (_name, work) => {
  expect(cpuTimeOf(work)).toBeLessThan(300);
});
