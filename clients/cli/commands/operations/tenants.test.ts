import { expect, test, vi } from "vitest";
import { COMMANDS } from "./tenants.ts";

test("a purge reports a failed step, and does not succeed while its end is unknown", async () => {
  const write = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  const tenants = {
    purge: async () => undefined,
    async wait(_input: object, { onUpdate }: { onUpdate(tenant: object): void }) {
      onUpdate({ id: "acme", purge: { step: "files", error: "The store is unreachable." } });
      throw new Error("lost");
    },
  };
  const input = { args: ["acme"], options: { name: "Acme" }, rest: { tenants } };
  await expect(COMMANDS.find(({ name }) => name === "tenants purge")?.run?.(input as never)).rejects.toThrow("lost");
  expect(write).toHaveBeenCalledWith("The step files failed, and is repeated. The store is unreachable.\n");
});
