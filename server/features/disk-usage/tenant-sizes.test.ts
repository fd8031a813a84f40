import { expect, test, vi } from "vitest";
import type { SessionBytes } from "../../core/storage/data-folder/folder-sizes.ts";
import { TenantSizes } from "./tenant-sizes.ts";

const HOUR = 3_600_000;
const BYTES = { workspaces: 10, history: 1 };

function open() {
  const state = { now: 100 * HOUR, reduced: "" };
  const session = vi.fn(async (_tenantId: string, _id: string): Promise<SessionBytes> => BYTES);
  const sizes = new TenantSizes("acme", {
    threads: { session, shared: async () => ({ mirrors: 0, caches: 0, other: 0 }) },
    workspaces: { isReduced: (id) => id === state.reduced },
    closed: new AbortController().signal,
    now: () => state.now,
    warn: () => undefined,
  });
  const rowOf = (id: string) => ({ id, creator: "ada", inPlaceFolder: null, updatedAt: id === "active" ? state.now : 0 });
  return { state, session, sizes, report: (...ids: string[]) => sizes.report(ids.map(rowOf), null, 10) };
}

test("requests measure only what is new or may have changed", async () => {
  const { state, session, report } = open();
  const measuredAfter = async (ms: number, ...further: string[]) => {
    state.now += ms;
    session.mockClear();
    await Promise.all([1, 2, 3].map(() => report("active", "resting", ...further)));
    return session.mock.calls.map(([, id]) => id);
  };
  expect(await measuredAfter(0)).toEqual(["active", "resting"]);
  expect(await measuredAfter(9999, "new")).toEqual(["new"]);
  expect(await measuredAfter(1)).toEqual(["active"]);
  expect(await measuredAfter(24 * HOUR)).toEqual(["active", "resting"]);
  state.reduced = "resting";
  expect(await measuredAfter(HOUR)).toEqual(["active", "resting"]);
});

test("a slow or failed measurement holds up no answer, and does not replace a newer size", async () => {
  const { session, sizes, report } = open();
  const slow = Promise.withResolvers<SessionBytes>();
  session.mockRejectedValueOnce(new Error("failed")).mockResolvedValueOnce(BYTES).mockReturnValueOnce(slow.promise);
  expect(await report("a", "b", "c")).toMatchObject({ measuring: true, bytes: BYTES });
  sizes.reduced("c", { workspaces: 2, history: 1 });
  slow.resolve(BYTES);
  expect(await report("a", "b", "c")).toMatchObject({ measuring: false, sessions: [{ id: "b" }, { id: "c", totalBytes: 3 }, { id: "a" }] });
});
