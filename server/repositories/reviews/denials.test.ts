import { expect, test } from "vitest";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import type { Member } from "../../core/request/membership.ts";
import { expectNeeds, memberWithout, outcomeOf, pass, stub } from "../../core/request/testing/access-checks.ts";
import { agentCredentials } from "../../features/credentials/agent-credentials.ts";
import { LaunchSettings } from "../../sessions/agent/launch-settings.ts";
import { Approvers } from "../../sessions/approvers.ts";
import { McpServers } from "../../sessions/mcp/mcp-servers.ts";
import { openTestSessions } from "../../sessions/testing/test-sessions.ts";
import { Reviews, restrictionsFor } from "./reviews.ts";
import { ReviewsOperations } from "./reviews-operations.ts";

/** Only owners approve requests, and only the agent `boxed` has a sandbox. */
async function prepared(role = "member") {
  const { session } = await openTestSessions();
  const review = { sessionId: session.record.id, work: {}, tests: {}, findings: [{ number: 1, path: "a" }], createdAt: 0, updatedAt: 0 };
  const parts = {
    store: { hasRunning: async () => false, read: async () => review, change: pass },
    checkpoints: { outdated: async () => new Set() },
    sessions: {
      catalogues: { of: async () => new AgentCatalogue({}) },
      approvers: new Approvers({ approversOf: async () => ["role:owner"], roleOf: async () => role }),
      forker: { check: async () => undefined, whenCloned: pass },
      history: { rewound: async () => [] },
      sandboxPolicy: { isolationOf: (agentType: string) => (agentType === "boxed" ? {} : undefined) },
    },
  };
  const reviews = new Reviews(stub(parts));
  const operations = new ReviewsOperations(stub(parts), reviews);
  return {
    session,
    create: (body: object, membership: Member = memberWithout()) =>
      operations.create(stub({ body: { agentType: "echo", ...body } }), stub({ membership, session })),
    admit: (membership: Member) => reviews.admitReviewer(stub({ membership, session }), "echo", undefined),
    send: () => operations.send(stub({ body: { numbers: [1] } }), stub({ membership: memberWithout(), session })),
  };
}

test("a review needs session:create, and an approver to allow all requests", async () => {
  const [{ create }, owner] = [await prepared(), await prepared("owner")];
  await expectNeeds(["session:create"], (member) => create({}, member));
  expect(await outcomeOf(() => create({ permissions: "allow" }))).toMatch(/^FORBIDDEN: .*only these can approve requests/);
  expect(await outcomeOf(() => owner.create({ permissions: "allow" }))).toBe("passed");
});

test("choosing the reviewer of a landing needs session:create", async () => {
  expect(await outcomeOf(async () => (await prepared()).admit(memberWithout("session:create")))).toMatch(/^FORBIDDEN.*session:create/);
});

test.each([
  { source: { pullRequest: 7 } },
  { metadata: { automation: {} } },
  { metadata: { room: {} } },
  { metadata: { slack: { thread: "1" } } },
])("the reviewer of %j needs a sandbox", async (fields) => {
  const { session, create } = await prepared();
  Object.assign(session.record, fields);
  expect(await outcomeOf(() => create({}))).toMatch(/^INVALID_STATE: .*needs a sandbox/);
  expect(await outcomeOf(() => create({ agentType: "boxed" }))).toBe("passed");
});

const SCHEDULED = { metadata: { automation: { isScheduled: true } } };

test("the reviewer of a scheduled run needs a sandbox only if the run had one, or has other people's code", async () => {
  const outcomeWith = async (fields: object) => {
    const { session, create } = await prepared();
    Object.assign(session.record, SCHEDULED, fields);
    return outcomeOf(() => create({}));
  };
  expect(await outcomeWith({})).toBe("passed");
  for (const fields of [{ agentType: "boxed" }, { source: { pullRequest: 7 } }, { restrictions: { credentials: "none" } }])
    expect(await outcomeWith(fields)).toMatch(/^INVALID_STATE: .*needs a sandbox/);
});

test.each([
  [{}, ["ANTHROPIC_API_KEY", "DEPLOY_TOKEN", "tickets"]],
  [{ source: { pullRequest: 7 } }, ["ANTHROPIC_API_KEY"]],
  [{ metadata: { automation: {} } }, ["ANTHROPIC_API_KEY"]],
  [SCHEDULED, ["ANTHROPIC_API_KEY"]],
])("of credentials and MCP servers, the reviewer of %j gets %j", async (author, expected) => {
  const catalogue = new AgentCatalogue({
    reviewer: {
      runtime: "acp",
      command: "agent",
      credentials: ["ANTHROPIC_API_KEY", "DEPLOY_TOKEN"],
      mcpServers: { tickets: { command: "tickets" } },
    },
  });
  const sources = new LaunchSettings();
  sources.add(agentCredentials(stub({ catalogue, credentials: { find: async () => "secret" }, claim: async () => null })));
  const none = async () => [];
  sources.add(new McpServers(stub({ catalogues: { operator: catalogue }, store: { list: none }, connections: { claim: none } })).provide);
  const session = { agentType: "reviewer", restrictions: restrictionsFor(stub({ metadata: {}, ...author }), true) };
  const { environment, mcpServers = [] } = await sources.collect(stub({ session }));
  expect([...Object.keys(environment), ...mcpServers.map(({ name }) => name)]).toEqual(expected);
});

test("only its creator sends findings to a session that uses a personal key", async () => {
  const { session, send } = await prepared();
  session.record.credentialScope = "personal";
  expect(await outcomeOf(send)).toMatch(/^FORBIDDEN: .*personal key/);
  Object.assign(session.record, { createdBy: "bob" });
  expect(await outcomeOf(send)).toBe("passed");
});
