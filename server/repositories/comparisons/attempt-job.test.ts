import { expect, test } from "vitest";
import { keyWithout, memberWithout, pass, stub } from "../../core/request/testing/access-checks.ts";
import { requesterOf } from "../../sessions/api/background/member-call.ts";
import { expectRechecksAccess, REQUESTER } from "../../sessions/testing/job-access.ts";
import { attemptForks, attemptJob } from "./attempt-job.ts";
import { attemptEnds } from "./session-jobs.ts";

const INPUT = { tenantId: "acme", comparisonId: "comparison", sessionId: "session", index: 0, round: 1 };
const store = { read: async () => ({ progress: { attempts: [{ index: 0, step: { round: 1, requester: REQUESTER } }] } }) };

test.each<[string, string, (parts: never) => unknown]>([
  ["forks an attempt", "comparison.fork", attemptForks],
  ["continues an attempt", "comparison.attempt", (parts) => attemptJob(parts, stub({}))],
  ["archives the attempts that were not kept", "comparison.end", attemptEnds],
])("a comparison %s only while its member and their API key have access", async (_step, name, define) => {
  await expectRechecksAccess(({ parts, owners, operate }) => {
    define(stub({ ...parts, store, files: pass, sessions: { owners, sessions: { archiveSession: pass } } }));
    return operate(name, { ...INPUT, requester: REQUESTER, archives: true });
  });
});

test("a job remembers the API key of its request", () => {
  const member = memberWithout();
  expect([member, keyWithout(member)].map(requesterOf)).toEqual([{ userId: "bob", isAutomatic: false }, REQUESTER]);
});
