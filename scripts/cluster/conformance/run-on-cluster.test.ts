import { expect, test } from "vitest";
import { placesThatNeedProcess } from "./run-on-cluster.ts";

const places = await placesThatNeedProcess();

test.each([
  ["gateway/processes/attach.ndjson:20", true],
  ["rest/recorded/agents.ndjson:19", true],
  ["gateway/processes/attach.ndjson:8", false],
  ["gateway/processes/attach.ndjson:4", false],
])("the step %s needs the process of an earlier one: %s", (place, expected) => {
  expect(places.includes(place)).toBe(expected);
});
