import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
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

test.each([
  ["at once without a gateway", (inputs: HeldInputs) => inputs.detach(), 0, true],
  ["not while the gateway has time to commit it", () => undefined, 199, false],
  ["when that time is over", () => undefined, 200, true],
  ["not if the gateway commits it", (inputs: HeldInputs) => inputs.committed(1), 200, false],
])("usage is saved %s", async (_name, happen, ms, isSaved) => {
  const inputs = new HeldInputs(() => undefined);
  inputs.add({ kind: "update", event: { type: "usage.updated", turnId: "t", ...used(5) } });
  const record = new UsageRecord("unused", inputs, (error) => expect.fail(String(error)));
  const save = vi.spyOn(record, "save").mockResolvedValue();
  vi.useFakeTimers();
  happen(inputs);
  record.update("t", used(5));
  inputs.add({ kind: "update", event: { type: "usage.updated", turnId: "t", ...used(6) } });
  vi.advanceTimersByTime(ms);
  expect(save.mock.calls.length > 0).toBe(isSaved);
});

test("the latest total is saved once and without credits, also after a failure, and output counts like input", async () => {
  const folder = join(await temporaryFolder(), "later");
  const path = join(folder, "usage.json");
  const errors: unknown[] = [];
  const record = new UsageRecord(path, new HeldInputs(() => undefined), (error) => errors.push(error));
  record.update("t", used(1));
  await record.save();
  await record.save();
  expect(errors).toMatchObject([{ code: "ENOENT" }]);
  expect(await readUnloggedUsage(path, { turnId: "t" })).toBeNull();
  await mkdir(folder);
  const usage = { ...used(5), outputTokens: 2 };
  record.update("t", used(2));
  record.update("t", { ...usage, credits: "3" });
  await record.save();
  await record.save();
  expect(await readUnloggedUsage(path, { turnId: "t", usage: used(5) })).toEqual(usage);
  expect(await readUnloggedUsage(path, { turnId: "t", usage: { ...used(9), meteredByProxy: false } })).toBeNull();
  await writeFile(path, '{"turnId":"t"}');
  expect(await readUnloggedUsage(path, { turnId: "t" })).toBeNull();
});
