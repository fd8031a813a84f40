import { expect, test } from "vitest";
import type { Call } from "../../../core/request/call.ts";
import { GithubJournal } from "./github-journal.ts";

test("an entry that cannot be stored is logged, and does not fail the request that has created something", async () => {
  const failure = new Error("The disk is full.");
  const logged: unknown[] = [];
  const actor = { actor: "user:ada", address: null, correlationId: null };
  const call = { membership: { tenantId: "acme" }, actor, logger: { error: (fields: unknown) => logged.push(fields) } } as unknown as Call;
  const journal = new GithubJournal({ transact: () => Promise.reject(failure) });
  await journal.created(call, "issue.created", { owner: "acme", repository: "website", number: 412 });
  expect(logged).toEqual([{ error: failure, type: "issue.created", owner: "acme", repository: "website", number: 412 }]);
});
