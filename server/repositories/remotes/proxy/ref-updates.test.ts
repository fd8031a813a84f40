import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { expect, test } from "vitest";
import { packetLine, parsePushCommands, parsePushReport, pushReport, readPush } from "./ref-updates.ts";

const [NONE, OLD, NEW] = ["0", "a", "b"].map((digit) => digit.repeat(40));
const push = (...lines: string[]) => Buffer.concat([...lines.map(packetLine), Buffer.from("0000")]);

test("the updates of a push are known once its commands are complete", () => {
  const bytes = push(`shallow ${OLD}\n`, `${NONE} ${NEW} refs/heads/größe\0report-status atomic`, `${OLD} ${NONE} refs/tags/v1\n`);
  for (let length = 0; length < bytes.length; length++) expect(parsePushCommands(bytes.subarray(0, length))).toBeNull();
  expect(parsePushCommands(Buffer.concat([bytes, Buffer.from("PACK")]))).toEqual({
    commandBytes: bytes.length,
    updates: [
      { ref: "refs/heads/größe", commit: NEW, previous: NONE, isCreation: true },
      { ref: "refs/tags/v1", commit: NONE, previous: OLD, isCreation: false },
    ],
    capabilities: ["report-status", "atomic"],
  });
});

test("a push with anything but plain commands is rejected", () => {
  for (const bytes of [Buffer.from("no commands"), Buffer.from("0001"), push("push-cert\0"), push(`${OLD} ${NEW} HEAD`)]) {
    expect(() => parsePushCommands(bytes)).toThrow("cannot read this push");
  }
});

test("a push is read across its pieces and passed on whole, unless its commands break off or exceed a mebibyte", async () => {
  const bytes = Buffer.concat([push(`${"0".repeat(39)}1 ${NEW} refs/heads/a`), Buffer.from("PACK")]);
  const { updates, body } = await readPush(Readable.from([...bytes].map((byte) => Buffer.of(byte))));
  expect([updates[0]?.isCreation, await buffer(Readable.from(body))]).toEqual([false, bytes]);
  await expect(readPush(Readable.from([bytes.subarray(0, 50)]))).rejects.toThrow("cannot read this push");
  const lines = (count: number) => push(...Array<string>(count).fill(`${OLD} ${NEW} refs/`.padEnd(1020, "x")));
  expect(parsePushCommands(lines(1023))?.updates).toHaveLength(1023);
  expect(() => parsePushCommands(lines(1024))).toThrow("cannot read this push");
});

test("a rejection names each ref, in parts of a side band if git has asked for one", () => {
  const updates = ["refs/a", "refs/b"].map((ref) => ({ ref, commit: "", previous: "", isCreation: false }));
  const reason = "x".repeat(600);
  const plain = pushReport({ updates, capabilities: [] }, reason);
  expect(plain).toEqual(push("unpack ok\n", `ng refs/a ${reason}\n`, `ng refs/b ${reason}\n`));
  const parts = [plain.subarray(0, 995), plain.subarray(995)].map((part) => `\x01${part}`);
  expect(pushReport({ updates, capabilities: ["side-band-64k"] }, reason)).toEqual(push(...parts));
});

test("a report is read across the parts of its band, and the output of hooks is not part of it", () => {
  const report = push("unpack ok\n", "ok refs/a\n", "ng refs/b not now\n");
  const banded = push(`\x02${packetLine("ok refs/c")}`, `\x01${report.subarray(0, 20)}`, "\x01", `\x01${report.subarray(20)}`);
  const read = (bytes: Buffer, ...capabilities: string[]) => Object.fromEntries(parsePushReport({ updates: [], capabilities }, bytes));
  expect([read(report), read(banded, "side-band-64k")]).toEqual(Array(2).fill({ "refs/a": null, "refs/b": "not now" }));
  expect([read(report.subarray(0, 25)), read(Buffer.from("<html>"))]).toEqual([{}, {}]);
});
