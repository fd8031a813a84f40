import { expect, test } from "vitest";
import { newRecord, toSession } from "./session-record.ts";
import { insertSession, readSessionIn } from "./session-store.ts";

const CLONE = { name: "shop", ref: "main", state: "ready" } as const;

test.each([
  ["source", "repository", { ...CLONE, repositoryId: "id", kind: "git", branch: "own", includeUncommitted: false }],
  ["repository", "source", { ...CLONE, owner: "acme" }],
] as const)("rows and responses keep a %s in that field, and have no %s", async (field, other, source) => {
  const record = newRecord("id", { agentType: "echo", name: "", projectId: null, metadata: {}, cwd: null, createdBy: "ada", source }, 1);
  expect([toSession(record)[field], toSession(record)[other]]).toEqual([source, undefined]);

  const { sql, params = [] } = insertSession({ ...record, isCopying: false, copiedSeq: 0, turnUser: null });
  const columns = /\((.*?)\)/.exec(sql)?.[1]?.split(", ") ?? [];
  const row = Object.fromEntries(columns.map((column, at) => [column, params[at] ?? null]));
  expect([row[field], row[other]]).toEqual([JSON.stringify(source), null]);
  expect((await readSessionIn(() => [row], "id"))?.source).toEqual(source);
});
