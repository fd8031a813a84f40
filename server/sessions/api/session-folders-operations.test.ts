import { expect, test } from "vitest";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import type { SessionCall } from "../session-call.ts";
import { SessionFoldersOperations } from "./session-folders-operations.ts";

test.each([
  ["the user's own gateway", true, false, "/"],
  ["a team's server", false, false, null],
  ["a cluster", true, true, null],
])("the path of a workspace on %s", async (_, isDevelopment, hasCopies, path) => {
  const operations = new SessionFoldersOperations({ hasCopies, workspace: (_id) => "/" } as Layout, isDevelopment);
  const call = { session: { workspace: { restore: async () => {} }, record: { id: "a", inPlaceFolder: null } } } as SessionCall;
  expect((await operations.read({ sessionId: "a" }, call)).body).toEqual({ path });
});
