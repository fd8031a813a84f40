import { expect, test } from "vitest";
import { memberWithout, stub } from "../../core/request/testing/access-checks.ts";
import { runsSeenBy } from "./automation-access.ts";

test("the answer of a step needs the permission to read sessions", async () => {
  const seen = await runsSeenBy(stub({ query: async () => [] }), memberWithout("session:read"), [{ id: "run" }]);
  expect(seen(stub({ id: "run", steps: [{ name: "plan", answer: "Secret" }] })).steps).toEqual([{ name: "plan" }]);
});
