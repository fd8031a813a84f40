import { expect, test } from "vitest";
import type { Session } from "#sdk";
import { type SessionPage, SessionPages } from "./session-pages.ts";

/** A list with two sessions a page, named by their numbers. */
function pagesOf(count: number, isWanted: (name: number) => boolean): { pages: SessionPages; asked: (string | undefined)[] } {
  const asked: (string | undefined)[] = [];
  const read = async (cursor: string | undefined): Promise<SessionPage> => {
    asked.push(cursor);
    const start = Number(cursor ?? 0);
    const sessions = [start, start + 1].filter((name) => name < count).map((name) => ({ name: String(name) }) as Session);
    return { sessions, nextCursor: start + 2 < count ? String(start + 2) : null };
  };
  return { pages: new SessionPages(read, ({ name }) => isWanted(Number(name))), asked };
}

const names = (sessions: readonly Session[]) => sessions.map(({ name }) => name);

test("one request shows something new, although the first pages are known", async () => {
  const { pages, asked } = pagesOf(7, (name) => name >= 3);
  expect(names(await pages.next())).toEqual(["3"]);
  expect(asked).toEqual([undefined, "2"]);
  expect(names(await pages.next())).toEqual(["4", "5"]);
  expect(pages.isOver.value).toBe(false);
  expect(names(await pages.next())).toEqual(["6"]);
  expect(pages.isOver.value).toBe(true);
});

test("a list without anything new ends, and is not read again", async () => {
  const { pages, asked } = pagesOf(4, () => false);
  expect(await pages.next()).toEqual([]);
  expect(await pages.next()).toEqual([]);
  expect(pages.isOver.value).toBe(true);
  expect(asked).toEqual([undefined, "2"]);
});

test("a second click while a page is loading loads nothing else, and a failed page can be loaded again", async () => {
  let isDown = true;
  const asked: unknown[] = [];
  const pages = new SessionPages(
    async (cursor) => {
      asked.push(cursor);
      if (isDown) throw new Error("down");
      return { sessions: [{ name: "0" } as Session], nextCursor: null };
    },
    () => true,
  );
  const clicks = [pages.next(), pages.next()];
  for (const click of clicks) await expect(click).rejects.toThrow("down");
  expect(asked).toHaveLength(1);
  isDown = false;
  expect(names(await pages.next())).toEqual(["0"]);
});
