import { expect, test } from "vitest";
import type { Permission } from "../../../generated/gateway/types.ts";
import type { Member } from "../../core/request/membership.ts";
import { expectNeeds, memberWithout, outcomeOf, pass, stub } from "../../core/request/testing/access-checks.ts";
import { SkillsOperations } from "./skills-operations.ts";

const operations = new SkillsOperations({
  skills: stub({ find: async () => ({}), list: pass, enable: pass }),
  sessions: { findFor: async () => ({ record: { projectId: null } }) },
  settings: { hasProject: async () => true },
});

test.each<[object, Permission[], Permission]>([
  [{ sessionId: "session" }, ["session:read"], "session:write"],
  [{ projectId: "project" }, ["project:read"], "project:write"],
  [{}, [], "skill:manage"],
])("the skills of the scope %j need %j to be listed, and %s to be switched", async (scope, reading, writing) => {
  const list = (membership: Member) => operations.list(stub(scope), stub({ membership }));
  await expectNeeds(reading, list);
  expect(await outcomeOf(() => list(memberWithout(writing)))).toBe("passed");
  for (const name of ["enable", "disable", "reset"] as const) {
    await expectNeeds([writing], (membership) => operations[name](stub({ body: scope }), stub({ membership })));
  }
});
