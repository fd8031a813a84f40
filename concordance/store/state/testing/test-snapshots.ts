import { expect } from "vitest";
import type { SnapshotMeta } from "../../../raft/entry.ts";
import { temporaryFolder } from "../../../testing/temporary-folder.ts";
import { commandAt, set } from "../../testing/commands.ts";
import { openTestState, type TestState } from "./test-state.ts";

/** Returns commands for a range of log indexes. */
export const writes = (from: number, to: number) =>
  Array.from({ length: to - from + 1 }, (_, at) => commandAt(from + at, set(`k${at % 9}`, `"${from + at}"`)));

/** Opens a state with a checkpoint at an index. */
export async function stateAt(index: number, folder?: string): Promise<TestState> {
  const state = await openTestState(folder ?? (await temporaryFolder()));
  state.apply(...writes(1, index));
  await state.checkpoint();
  return state;
}

/** Reads a snapshot as a leader sends it. */
export async function chunksOf(state: TestState, index: number, length = 5000): Promise<Buffer[]> {
  const chunks: Buffer[] = [];
  for (let offset = 0; ; offset += length) {
    const chunk = await state.file.readChunk(index, offset, length);
    if (chunk === null) throw new Error("The snapshot is not kept.");
    chunks.push(chunk.data);
    if (chunk.done) return chunks;
  }
}

/** Passes the chunks of a snapshot to a state. Returns the last receipt. */
export async function receive(
  state: TestState,
  at: SnapshotMeta,
  chunks: readonly Buffer[],
): Promise<{ nextOffset: number; valid: boolean }> {
  let offset = 0;
  let receipt = { nextOffset: 0, valid: false };
  for (const [index, data] of chunks.entries()) {
    receipt = await state.file.receiveChunk(at, offset, data, index === chunks.length - 1);
    offset += data.length;
  }
  return receipt;
}

/** Changes one bit, at a position or at the start of a text. */
export const flip = (chunks: Buffer[], place: number | string) => {
  const whole = Buffer.concat(chunks);
  const at = typeof place === "number" ? place : whole.indexOf(place);
  expect(at).toBeGreaterThanOrEqual(0);
  whole[at] = (whole[at] ?? 0) ^ 1;
  return [whole];
};
