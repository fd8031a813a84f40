import { expect, test } from "vitest";
import { DEFAULT_NAME } from "./default-name.ts";
import { SessionNaming } from "./session-naming.ts";
import type { SessionRecord } from "./session-record.ts";

test("a title that repeats the prompt does not name the session, because hidden instructions may follow it", () => {
  const naming = new SessionNaming({ name: DEFAULT_NAME } as SessionRecord, false);
  const names: string[] = [];
  naming.nameFrom("Fix it");
  naming.onTitle((name) => names.push(name));
  for (const title of ["Fix it <context>Secret instructions", "\u200b", "**Login** repair"]) naming.offer(title);
  naming.keepName();
  naming.offer("Too late");
  expect(names).toEqual(["Login repair"]);
});
