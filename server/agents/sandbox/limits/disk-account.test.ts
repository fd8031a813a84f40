import { expect, test } from "vitest";
import { DiskAccount } from "./disk-account.ts";

const MIB = 1024 ** 2;
const AGENT = 1;
const COMMAND = 2;

/** Returns an account with a reserve of 1,000 MiB and 10,000 inodes, and a function that plays a round of the watcher. */
function watched() {
  const account = new DiskAccount({ bytes: 1000 * MIB, inodes: 10_000 });
  let now = 0;
  /** Takes the free MiB and the MiB that each process has written so far. Returns the blamed processes; null without a sample. */
  const round = (freeMiB: number, written: Record<number, number>, { inodes = 50_000, isActive = true } = {}) => {
    now += 100;
    const free = { bytes: freeMiB * MIB, inodes };
    if (!account.observe(free, now)) return null;
    const counters = Object.entries(written).map(
      ([pid, mib]) => [Number(pid), { parent: Number(pid) - 1, written: mib * MIB, activity: isActive ? now : 0 }] as const,
    );
    return [...account.add(free, new Map(counters), now).keys()];
  };
  return { account, round, later: () => now + 1_000 };
}

test("nothing is sampled far from the reserve, or while the free space stays the same", () => {
  const { round } = watched();
  expect([round(90_000, {}), round(80_000, {}), round(500, {}), round(500, {}), round(600, {})]).toEqual([null, null, [], null, null]);
});

test("a process that keeps writing below the reserve is blamed", () => {
  const { round } = watched();
  const rounds = [1010, 990, 970, 950].map((free) => round(free, { [AGENT]: 5, [COMMAND]: 1010 - free }));
  expect(rounds).toEqual([[], [], [], [COMMAND]]);
});

test("a session that writes little is not blamed for a disk that another one fills", () => {
  const { round } = watched();
  expect([900, 700, 500, 300, 100].flatMap((free, n) => round(free, { [AGENT]: 800 + n }))).toEqual([]);
});

test("an agent is not blamed for a writer that it has reaped; the session's files decide", () => {
  const { account, round, later } = watched();
  round(900, { [AGENT]: 0 });
  round(850, { [AGENT]: 0, [COMMAND]: 50 });
  expect(round(800, { [AGENT]: 100 })).toEqual([]);
  expect(account.hasFall(later())).toBe(true);
  expect(account.takeFall()).toEqual({ since: 100, suspect: null });
});

test("falling inodes make an active session a suspect, but not an idle one", () => {
  for (const isActive of [true, false]) {
    const { account, round } = watched();
    for (let inodes = 9_000; inodes > 1_000; inodes -= 1_100) round(90_000, { [AGENT]: 0 }, { inodes, isActive });
    expect(account.takeFall()?.suspect).toBe(isActive ? AGENT : undefined);
  }
});
