import { expect, test } from "vitest";
import { readSpec } from "../../spec/spec.ts";
import { actionOfMessage } from "./actions.ts";

test("a message needs the permission that depends on its action", async () => {
  const { gateway } = await readSpec();
  expect(actionOfMessage(gateway, { type: "manage_members", action: "list" }).permissions).toEqual(["member:read"]);
});
