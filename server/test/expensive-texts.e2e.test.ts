import { expect, test } from "vitest";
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
])("%s takes little CPU time", (_name, work) => {
  expect(cpuTimeOf(work)).toBeLessThan(300);
});
