import { expect, test } from "vitest";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { openTestStorage, registerSession } from "../../../core/storage/testing/test-storage.ts";
import { pageOfGithub } from "./github-pages.ts";

const NAMES = Array.from({ length: 330 }, (_, at) => `item ${at}`);

type Change = (list: string[], returned: string[]) => string[];

test.each<[string, boolean, Change]>([
  ["each returned item is closed", false, (list, returned) => list.filter((name) => !returned.includes(name))],
  ["an item is opened for each returned one", false, (list, returned) => [...returned.map((name) => `after ${name}`), ...list]],
  ["the last items get a push", true, (list) => [...list.slice(-3), ...list.slice(0, -3)]],
])("a listing has each item once while %s", async (_about, movesToTop, change) => {
  const { storage } = await openTestStorage();
  await registerSession(storage);
  let list = NAMES;
  const read = async ({ page, per_page }: { page: number; per_page: number }) => list.slice((page - 1) * per_page, page * per_page);
  const [context, call] = [stub({ storage, now: Date.now }), stub({ membership: { tenantId: "acme" } })];
  const listed: string[] = [];
  let cursor: string | undefined;
  do {
    const request = { limit: 70, cursor, movesToTop };
    const { body } = await pageOfGithub(context, call, request, (name: string) => ({ name }), Boolean, read);
    const names = body.items.map(({ name }) => name);
    listed.push(...names);
    list = change(list, names);
    cursor = body.nextCursor ?? undefined;
  } while (cursor !== undefined && listed.length <= NAMES.length);
  expect(listed.toSorted()).toEqual(NAMES.toSorted());
});
