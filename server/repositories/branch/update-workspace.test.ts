import { expect, test, vi } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { RepositoryRewinder } from "../../sessions/restoring/repository-rewinder.ts";
import { UpdateWorkspace } from "./update-workspace.ts";

test("an update writes nothing if the files have changed since it was planned, and is rolled back if writing fails", async () => {
  const replace = vi.spyOn(RepositoryRewinder.prototype, "replace").mockResolvedValueOnce("Git has failed.").mockResolvedValue(null);
  const workspace = new UpdateWorkspace(
    stub({ storage: { layout: new Layout("unused") }, git: { checkpoints: { take: async () => ({ id: "present" }) } } }),
    stub({ session: { record: { id: "a" } }, membership: { tenantId: "acme" } }),
  );
  await expect(workspace.replace(stub({ id: "earlier" }), "updated", [])).rejects.toMatchObject({ code: "CONFLICT" });
  expect(replace).not.toHaveBeenCalled();
  await expect(workspace.replace(stub({ id: "present" }), "updated", [".env"])).rejects.toThrow("Git has failed.");
  expect(replace.mock.calls.map((call) => call.slice(2))).toEqual(["updated", "present"].map((id) => [id, [".env"]]));
});
