import { expect, test } from "vitest";
import { placesThatNeedProcess } from "./run-on-cluster.ts";

const places = await placesThatNeedProcess();

test.each([
  ["gateway-v2/processes/attach.ndjson:20", true],
  ["rest-v4/recorded/agents.ndjson:19", true],
  ["gateway-v2/processes/attach.ndjson:8", false],
  ["gateway-v2/processes/attach.ndjson:4", false],
])("the step %s needs the process of an earlier one: %s", (place, expected) => {
  expect(places.includes(place)).toBe(expected);
});
