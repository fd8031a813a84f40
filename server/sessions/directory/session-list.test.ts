import { expect, test, vi } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { encodeCursor } from "../../core/request/paging.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { openTestStorage } from "../../core/storage/testing/test-storage.ts";
import { seededRandom } from "../../test/fixtures/seeded-random.ts";
import { newRecord } from "../session-record.ts";
import { insertSession, updateSession } from "../session-store.ts";
import { NO_HOOKS } from "../testing/test-sessions.ts";
import { type SessionFilter, SessionList } from "./session-list.ts";

const REGISTRY = { kind: "registry", tenantId: "acme" } as const;
const PROJECT = "abcdef00-0000-4000-8000-000000000000";
const HOUR = 3_600_000;

async function open() {
  const { storage } = await openTestStorage();
  const clock = { time: 1000 * HOUR };
  const logger = { warn: vi.fn() };
  const directory = stub({ arrived: () => undefined, recovery: { withoutAgent: async () => [] } });
  /** Each page is read by another `SessionList`, as by another gateway. */
  const page = async (filter: Partial<SessionFilter>, tenantId = "acme") => {
    const list = new SessionList({ storage, now: () => clock.time, logger }, directory, NO_HOOKS);
    const { sessions, nextCursor } = await list.page({ tenantId, userId: "ada" }, { limit: 2, includeArchived: false, ...filter });
    return { ids: sessions.map(({ id }) => id), next: nextCursor === null ? null : { cursor: nextCursor } };
  };
  return { storage, clock, logger, page, write: (...statements: Statement[]) => storage.transact(REGISTRY, statements) };
}

function created(id: string, time: number, isWanted = true): Statement {
  const fields = isWanted ? { name: "Wanted", projectId: PROJECT, cwd: "/wanted" } : { name: "Other", projectId: null, cwd: null };
  return insertSession(newRecord(id, { ...fields, agentType: "echo", metadata: {}, createdBy: "ada" }, time));
}

const updated = (id: string, time: number): Statement => updateSession(id, { metadata: {} }, time);
const FILTERS: Partial<SessionFilter>[] = [{}, { includeArchived: true }, { projectId: PROJECT }, { cwd: "/wanted" }, { query: "want" }];

test("a listing ends, and has each session once that existed throughout, whatever happens between its pages", async () => {
  const { clock, page, write } = await open();
  for (let seed = 0; seed < 30; seed++) {
    const random = seededRandom(seed);
    const filter = { ...FILTERS[seed % FILTERS.length], limit: 1 + random(6) };
    // Few different times, so that there are ties. Some lie in the future, as after an import.
    const times = [-HOUR, -HOUR, -2 * HOUR, -1, 0, ...(seed % 4 === 0 ? [HOUR] : [])].map((age) => clock.time + age);
    const all = Array.from({ length: 1 + random(24) }, (_, at) => ({
      id: `${seed}-${at}`,
      time: times[random(times.length)] as number,
      isWanted: random(4) > 0,
    }));
    await write({ sql: "DELETE FROM sessions", params: [] }, ...all.map(({ id, time, isWanted }) => created(id, time, isWanted)));
    const matching = all
      .filter(({ isWanted }) => isWanted || seed % FILTERS.length < 2)
      .sort((one, other) => other.time - one.time || (one.id < other.id ? 1 : -1));
    const deleted = new Set<string>();
    let { ids, next } = await page(filter);
    expect(ids, `seed ${seed}`).toEqual(matching.slice(0, filter.limit).map(({ id }) => id));
    const listed = [...ids];
    for (let round = 0; next !== null; round++) {
      expect(round, `seed ${seed}`).toBeLessThan(100);
      clock.time += [0, 1, 100_000][random(3)] as number;
      const some = (chance: number) => all.filter(({ id }) => !deleted.has(id) && random(chance) === 0).map(({ id }) => id);
      const changes = some(1 + (seed % 7)).map((id) => updated(id, clock.time - random(2)));
      for (const id of some(40)) {
        deleted.add(id);
        changes.push({ sql: "DELETE FROM sessions WHERE id = ?", params: [id] });
      }
      // More new sessions than a page has.
      await write(...changes, ...Array.from({ length: filter.limit + 1 }, (_, at) => created(`${seed}-new-${round}-${at}`, clock.time)));
      // The first answer is lost now and then.
      if (random(4) === 0) await page({ ...filter, ...next });
      ({ ids, next } = await page({ ...filter, ...next }));
      expect(ids.length).toBeLessThanOrEqual(filter.limit);
      listed.push(...ids);
    }
    const lasting = (id: string) => !deleted.has(id) && !id.includes("new");
    const expected = matching.map(({ id }) => id).filter(lasting);
    expect(listed.filter(lasting).sort(), `seed ${seed}`).toEqual(expected.sort());
    expect(new Set(listed).size, `seed ${seed}`).toBe(listed.length);
  }
});

test("a list continues at its position with the cursor of an earlier version, an expired one, and on a full disk", async () => {
  const { storage, clock, logger, page, write } = await open();
  await write(...[..."abcde"].map((id) => created(id, clock.time)));
  const rest = async (next: { cursor: string } | null): Promise<string> => {
    if (next === null) return "";
    const following = await page(next);
    return following.ids.join("") + (await rest(following.next));
  };
  expect(await rest({ cursor: encodeCursor([clock.time, "d"]) })).toBe("cba");

  const { next } = await page({});
  clock.time += LIMITS.idempotencyTime + 1;
  expect(await rest(next)).toBe("cba");

  vi.spyOn(storage, "transact").mockRejectedValue(new Error("disk full"));
  expect(await rest((await page({ limit: 1 })).next)).toBe("dcba");
  expect(logger.warn).toHaveBeenCalled();
});

test("polling the first page writes once, and its cursor omits nothing in another tenant", async () => {
  const { storage, clock, page, write } = await open();
  await write(...[..."abc"].map((id) => created(id, clock.time)));
  await storage.transact({ kind: "registry", tenantId: "other" }, [created("b", 1)]);
  const transact = vi.spyOn(storage, "transact");
  const first = await page({});
  clock.time += 1000;
  expect(await page({})).toEqual(first);
  expect(transact).toHaveBeenCalledOnce();
  expect((await page({ ...first.next }, "other")).ids).toEqual(["b"]);
});
