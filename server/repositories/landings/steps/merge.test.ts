import { expect, test } from "vitest";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { mergeDirectly } from "./merge.ts";

test("a member stays in its batch while the leader may still write the base", async () => {
  const eventFor = (isLeaderWriting: boolean) =>
    mergeDirectly(
      stub({
        key: { tenantId: "acme" },
        parts: { store: { isAt: async () => isLeaderWriting } },
        landing: { entry: { leader: { landingId: "leader", step: 3 } }, candidate: { base: { commit: "tested" } } },
        workspace: { fetchBase: async () => ({ commit: "tested" }) },
      }),
    );
  expect([await eventFor(true), await eventFor(false)]).toEqual([{ type: "unchanged" }, { type: "regrouped" }]);
});
