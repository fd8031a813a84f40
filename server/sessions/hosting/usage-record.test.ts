import { join } from "node:path";
import { expect, test } from "vitest";
import { eventually } from "../../../scripts/test/eventually.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { HeldInputs } from "./held-inputs.ts";
import { readUnloggedUsage, UsageRecord } from "./usage-record.ts";

const used = (inputTokens: number) => ({ inputTokens, outputTokens: 1, meteredByProxy: true });

test("usage that a frozen gateway does not commit is recorded, and counts only for its turn and beyond the log", async () => {
  const path = join(await temporaryFolder(), "usage.json");
  const inputs = new HeldInputs(() => undefined);
  inputs.add({ kind: "update", event: { type: "usage.updated", turnId: "t", ...used(5) } });
  new UsageRecord(path, inputs, (error) => expect.fail(String(error))).update("t", used(5));
  await eventually(async () => expect(await readUnloggedUsage(path, { turnId: "t" })).toEqual(used(5)));
  expect(await readUnloggedUsage(path, { turnId: "t", usage: used(3) })).toEqual(used(5));
  expect(await readUnloggedUsage(path, { turnId: "t", usage: { inputTokens: 99, outputTokens: 0 } })).toEqual(used(5));
  expect(await readUnloggedUsage(path, { turnId: "t", usage: used(5) })).toBeNull();
  expect(await readUnloggedUsage(path, { turnId: "t", usage: used(7) })).toBeNull();
  expect(await readUnloggedUsage(path, { turnId: "next" })).toBeNull();
});
