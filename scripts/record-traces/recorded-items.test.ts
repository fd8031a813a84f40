import { expect, test } from "vitest";
import { coverageOf } from "../../conformance/coverage/coverage.ts";
import { loadTraces } from "../../conformance/runner/load-traces.ts";
import { readSpec } from "../../conformance/spec/spec.ts";

const recordings = (await loadTraces()).filter(({ header }) => header.recordedWith !== undefined);
const items = coverageOf((await readSpec()).document, recordings).filter(({ protocol }) => protocol === "gateway");

test.each([
  ["sessions on /acp", /^session\//],
  ["the configuration", /^config\//],
  ["landings", /\/landings\b|^landing\./],
  ["failed turns", /^turn_error$/],
])("each item of %s has a recording", (_area, pattern) => {
  const area = items.filter(({ name }) => pattern.test(name));
  expect(area).not.toEqual([]);
  expect(area.filter(({ traces }) => traces.length === 0).map(({ name }) => name)).toEqual([]);
});
