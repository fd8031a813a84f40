import { expect, test } from "vitest";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import { createLogger } from "../../core/observability/logger.ts";
import { LocalCopies } from "./copies.ts";

test("a vacuum that fails does not stop the log, and the platform gets into no snapshot until it has succeeded", async () => {
  const calls: string[] = [];
  let isFull = true;
  const write = async (call: string) => {
    if (call === "vacuum" && isFull) throw new StorageError("full", "The disk is full.");
    calls.push(call);
    return new Uint8Array() as never;
  };
  const copies = new LocalCopies("own", { write, changed: () => undefined, dropTenant: async () => undefined }, createLogger("silent"));
  await copies.apply([{ number: 1, gateway: "other", entry: { kind: "vacuum" } }]);
  await expect(copies.serialize("")).rejects.toMatchObject({ failure: "full" });
  isFull = false;
  await copies.serialize("");
  await copies.serialize("");
  expect(calls).toEqual(["vacuum", "serialize", "serialize"]);
});
