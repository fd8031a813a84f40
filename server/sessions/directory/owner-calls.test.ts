import { expect, test } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import { OwnerCalls } from "./owner-calls.ts";

test.each([
  [null, "Git was stopped."],
  ["shutdown", "shutting down"],
  ["suspended", "shutting down"],
])("an operation that fails while its session is closing by %s reports: %s", async (closing, message) => {
  const owners = new OwnerCalls(stub({ find: async () => ({ state: { closing } }) }), stub({ serve: () => undefined }));
  const operation = owners.define("work", () => Promise.reject(new Error("Git was stopped.")));
  await expect(operation({ tenantId: "acme", sessionId: "session" })).rejects.toThrow(message);
});
