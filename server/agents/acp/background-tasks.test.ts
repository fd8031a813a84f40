import { expect, test } from "vitest";
import { listsBackgroundWork } from "./background-tasks.ts";

test.each([
  [{ message: { tasks: [{ task_id: "a", ambient: true }, { task_id: "b" }] } }, true],
  [{ message: { tasks: [{ task_id: "a", ambient: true }] } }, false],
  [{ message: { tasks: [] } }, false],
  [{ message: { type: "result" } }, undefined],
  [null, undefined],
])("the notification %j lists work: %s", (params, hasWork) => {
  expect(listsBackgroundWork(params)).toBe(hasWork);
});
