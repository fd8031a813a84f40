import { expect, onTestFinished, test, vi } from "vitest";
import { range, useSample } from "../../../scripts/test/sample.ts";
import { exceededBound, parsedJson } from "./json.ts";
import { parseInSlices } from "./sliced-json.ts";

const sample = useSample();

const UNBOUNDED = { values: Infinity, depth: Infinity };
const SAMPLE = String.raw` {"a":[1,-2e3,[ ],{},[null,"],\"\\"]], "__proto__":{"b":true},"2":"\u00e9L","L" :["L"],"c":0,"c":{"d":[[0]]}} `;
const LONG = String.raw`\ud83d\ude00é`.repeat(350);

test.each([1, 20])("agrees with JSON.parse after any change of a character, in pieces of %i", async (pieceLength) => {
  for (const at of sample.oneIn(5, range(0, SAMPLE.length))) {
    for (const change of ["", ...',:"[]{}\\0\n', `,${SAMPLE[at]}`]) {
      const text = (SAMPLE.slice(0, at) + change + SAMPLE.slice(at + 1)).replaceAll("L", LONG);
      const value = parsedJson(text);
      const expected = value === undefined ? { problem: "syntax" } : { value };
      expect(JSON.stringify(await parseInSlices(text, UNBOUNDED, pieceLength))).toBe(JSON.stringify(expected));
    }
  }
});

test("has the bounds of exceededBound", async () => {
  for (let values = 1; values < 25; values++) {
    for (let depth = 1; depth < 6; depth++) {
      const result = await parseInSlices(SAMPLE, { values, depth });
      expect("problem" in result ? result.problem : null).toBe(exceededBound(SAMPLE, values, depth));
    }
  }
});

test.each([`[${"{},".repeat(100_000)}0]`, `"${"\\n".repeat(1_000_000)}"`])("lets other work run: %#", async (text) => {
  // Each piece takes a millisecond, however fast the machine is.
  let now = performance.now();
  const clock = vi.spyOn(performance, "now").mockImplementation(() => now++);
  onTestFinished(() => clock.mockRestore());
  const other = new Promise((resolve) => setImmediate(resolve, "other"));
  const parsing = parseInSlices(text, UNBOUNDED);
  expect(await Promise.race([parsing, other])).toBe("other");
  expect(await parsing).toHaveProperty("value");
});
