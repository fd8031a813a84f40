import { expect, test } from "vitest";
import type { Member } from "../core/request/membership.ts";
import { expectNeeds, expectNeedsMember, memberWithout, outcomeOf, pass, stub } from "../core/request/testing/access-checks.ts";
import { SideQuestions } from "../sessions/api/background/side-questions.ts";
import { CredentialScopeGuard } from "../sessions/credential-scope.ts";
import { BranchOperations } from "./branch/branch-operations.ts";
import { DiscardsOperations } from "./discards/discards-operations.ts";
import { PullRequests } from "./pull-requests/pull-requests.ts";
import { unattendedProposals } from "./pull-requests/unattended-proposals.ts";
import { RepositoriesOperations } from "./repositories-operations.ts";

test.each(["create", "update"] as const)("choosing the server that receives a credential needs credential:manage: %s", async (name) => {
  const operations = new RepositoriesOperations(
    stub({
      registration: { locationOf: async () => "location" },
      store: { read: async () => ({ kind: "git", version: 1 }), all: pass, update: pass },
      credentials: { find: async () => "token" },
      now: Date.now,
    }),
  );
  const send = (membership: Member, body: object) => operations[name](stub({ body: { kind: "git", ...body } }), stub({ membership }));
  await expectNeeds(["credential:manage"], (member) => send(member, { credential: "TOKEN" }));
  expect(await outcomeOf(() => send(memberWithout("credential:manage"), {}))).toBe("passed");
});

test("moving a repository needs credential:manage if it keeps its credential", async () => {
  const stored = { kind: "git", location: "https://old.example/shop", credential: "TOKEN", version: 1 };
  const operations = new RepositoriesOperations(
    stub({
      registration: { locationOf: async (_tenantId: string, { location }: typeof stored) => location },
      store: { read: async () => stored, all: async () => [], update: pass, sightAt: pass },
      remotes: { of: () => ({}) },
      credentials: { find: async () => "token" },
    }),
  );
  const send = (membership: Member, body: object) => operations.update(stub({ body }), stub({ membership }));
  for (const location of ["https://new.example/shop", "https://old.example/secrets"]) {
    await expectNeeds(["credential:manage"], (member) => send(member, { location }));
  }
  for (const body of [{ location: stored.location }, { location: "https://new.example/shop", credential: null }]) {
    expect(await outcomeOf(() => send(memberWithout("credential:manage"), body))).toBe("passed");
  }
});

test("an automation proposes work only for a member, and none of a private session", async () => {
  const run = (name: "commit" | "propose", visibility: string, current: () => Promise<Member | null>) => {
    const define = (_name: string, operation: (...call: unknown[]) => unknown) => (work: unknown) =>
      operation({ record: { visibility }, workspace: { restoreFolder: () => null } }, work);
    const parts = { owners: { define }, members: { current }, diffs: { ofBranch: pass }, pullRequests: { propose: pass } };
    return unattendedProposals(stub(parts))[name](stub({ commit: "commit", body: "" }));
  };
  await expectNeedsMember((current) => run("propose", "tenant", current));
  await expectNeeds(["session:write"], (member) => run("propose", "tenant", async () => member));
  for (const name of ["commit", "propose"] as const) {
    expect(await outcomeOf(() => run(name, "private", async () => memberWithout()))).toMatch(/private/);
    expect(await outcomeOf(() => run(name, "tenant", async () => memberWithout()))).toBe("passed");
  }
});

test("the login of the gateway's user needs development mode and credential:manage, and anybody who may edit can withdraw it", async () => {
  const send = (devMode: boolean, membership: Member, ownLogin: string | null) => {
    const store = { read: async () => ({ kind: "git", version: 1 }), update: pass };
    return new RepositoriesOperations(stub({ store, devMode })).update(stub({ body: { ownLogin } }), stub({ membership }));
  };
  const url = "https://example.com/acme/shop";
  expect(await outcomeOf(() => send(false, memberWithout(), url))).toMatch(/^FORBIDDEN.*development mode/);
  expect(await outcomeOf(() => send(true, memberWithout("credential:manage"), url))).toMatch(/^FORBIDDEN/);
  expect(await outcomeOf(() => send(true, memberWithout(), url))).toMatch(/^INVALID_MESSAGE/);
  expect(await outcomeOf(() => send(false, memberWithout("credential:manage"), null))).toBe("passed");
});

test("choosing an account of gh needs the same rights as the login", async () => {
  const store = { read: async () => ({ kind: "folder", version: 1, ownLogin: { account: "work" } }), update: pass };
  const send = (devMode: boolean, membership: Member, ownLoginAccount: string | null) =>
    outcomeOf(() => new RepositoriesOperations(stub({ store, devMode })).update(stub({ body: { ownLoginAccount } }), stub({ membership })));
  for (const account of ["home", null]) {
    expect(await send(false, memberWithout(), account)).toMatch(/^FORBIDDEN/);
    expect(await send(true, memberWithout("credential:manage"), account)).toMatch(/^FORBIDDEN/);
  }
  expect(await send(true, memberWithout(), null)).toBe("passed");
});

const entries = new Map(["claude-agent-acp", "gemini", "own"].map((command) => [command, { runtime: "acp", command }]));
const catalogues = { of: async () => ({ entries, settings: pass }) };

test.each(["gemini", "own"])("the agent %s drafts nothing, because it would keep its tools", async (agentType) => {
  const call = { session: { record: { agentType } }, membership: memberWithout() };
  expect(await new SideQuestions(stub({ catalogues, storage: {} })).ask("Draft", stub(call))).toBeNull();
});

test.each<[string, (call: never) => unknown]>([
  ["update its branch", (call) => new BranchOperations(stub({})).update(stub({ body: {} }), call)],
  ["discard a repair", (call) => new DiscardsOperations(stub({})).discardRepair(call, "landing", async () => "")],
  ["undo a discard", (call) => new DiscardsOperations(stub({})).undo(stub({ body: {} }), call)],
  ["send feedback to its agent", (call) => new PullRequests(stub({})).sendFeedback(undefined, call)],
  ["have its agent draft a text", (call) => new SideQuestions(stub({ catalogues, storage: {} })).ask("Draft", call)],
])("only the creator of a session with a personal key can %s", async (_action, send) => {
  const record = { id: "session", agentType: "claude-agent-acp", createdBy: "ada", credentialScope: "personal" };
  const session = { record, scope: new CredentialScopeGuard(stub(record), pass) };
  expect(await outcomeOf(() => send(stub({ session, membership: memberWithout() })))).toMatch(/^FORBIDDEN: .*personal key/);
});
