import { expect, test } from "vitest";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import type { Member } from "../../core/request/membership.ts";
import { memberWithout, outcomeOf, pass, stub } from "../../core/request/testing/access-checks.ts";
import { Approvers } from "../../sessions/approvers.ts";
import { openTestSessions } from "../../sessions/testing/test-sessions.ts";
import { ComparisonsOperations } from "./comparisons-operations.ts";

/** Returns the operations on a comparison whose attempt has ended. Only owners approve requests. */
async function prepared(permissions: "ask" | "allow", role = "member") {
  const { session, storage } = await openTestSessions();
  const sessionId = session.record.id;
  const approvers = new Approvers({ approversOf: async () => ["role:owner"], roleOf: async () => role });
  const progress = { keptSessionId: null, attempts: [{ sessionId, fork: "done", step: null }] };
  const operations = new ComparisonsOperations(
    stub({
      storage,
      now: pass,
      store: { read: async () => ({ id: "comparison", sessionId, task: { permissions }, progress }), change: pass },
      sessions: {
        catalogues: { of: async () => new AgentCatalogue({}) },
        approvers,
        records: { find: async () => session },
        forker: { check: async () => undefined },
      },
      files: async () => ({ feedback: async () => "A test fails." }),
    }),
  );
  const [input, body] = [stub({ comparisonId: "comparison", body: { sessionId } }), { permissions, attempts: [{ agentType: "echo" }] }];
  return {
    session,
    create: (membership: Member) => operations.create(stub({ sessionId, body }), stub({ membership, session })),
    feedback: (membership: Member) => operations.feedback(input, stub({ membership })),
  };
}

test.each(["create", "feedback"] as const)("only approvers start turns whose requests are all allowed: %s", async (name) => {
  const [asking, allowing] = [await prepared("ask"), await prepared("allow")];
  expect(await outcomeOf(() => asking[name](memberWithout()))).toBe("passed");
  expect(await outcomeOf(() => allowing[name](memberWithout()))).toMatch(/^FORBIDDEN: .*only these can approve requests/);
  const ofOwner = await prepared("allow", "owner");
  expect(await outcomeOf(() => ofOwner[name](memberWithout()))).toBe("passed");
});

test("only its creator sends feedback to an attempt that uses a personal key", async () => {
  const { session, feedback } = await prepared("ask");
  session.record.credentialScope = "personal";
  expect(await outcomeOf(() => feedback(memberWithout()))).toMatch(/^FORBIDDEN: .*personal key/);
  Object.assign(session.record, { createdBy: "bob" });
  expect(await outcomeOf(() => feedback(memberWithout()))).toBe("passed");
});
