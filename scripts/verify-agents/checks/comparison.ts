import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtemp } from "node:fs/promises";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { AGENTS } from "../rig/agents.ts";
import { SECOND_AGENT } from "../rig/rig.ts";
import { completionOf } from "../rig/scripted-session.ts";
import type { Checks } from "./check.ts";

const POLL_MS = 200;
const TEST_COMMAND = 'for file in tests/*.sh; do sh -x "$file" || exit 1; done';

const writeCode = (filter: string) => `echo 'echo "$1" | ${filter}' > slug.sh`;
const writeTest = (name: string, title: string, slug: string) => `echo 'test "$(sh slug.sh "${title}")" = ${slug}' > tests/${name}.sh`;

const BASE = `git init -q -b main; mkdir tests; ${writeCode("tr A-Z a-z")}; ${writeTest("case", "Hello", "hello")}
  git add -A; git -c user.name=Test -c user.email=test@example.com commit -qm "First commit"`;
const COMPLETE = `${writeCode('tr A-Z a-z | tr -s " " -')}; ${writeTest("spaces", "a  b", "a-b")}`;
/** Misses repeated spaces, and deletes the test that it breaks. */
const FLAWED = `${writeCode('tr " " -')}; ${writeTest("space", "a b", "a-b")}; rm tests/case.sh`;

/** The scenario that CI runs with Codex and Claude Code. The script decides which of them makes the mistakes. */
export const COMPARISON_SCENARIO: Checks = {
  async "a comparison with Claude Code shows a missed edge case and a deleted test"(
    _,
    { rest, client, model, gateway, agent, askingMode },
  ) {
    const location = await mkdtemp(join(dirname(gateway.dataDir), "project-"));
    execFileSync("sh", ["-ec", BASE], { cwd: location });
    const repository = await rest.repositories.create({ body: { kind: "folder", location, testCommand: TEST_COMMAND } });
    const { id: sessionId } = (await client.createSession({ agentType: "echo", source: { repositoryId: repository.body.id } })).session;
    await completionOf(await (await client.join(sessionId)).runTurn("Remember MANGO"));

    const before = model.requests.length;
    const marker = model.scriptByModel({ claude: [{ run: FLAWED }], gpt: [{ run: COMPLETE, leavesSandbox: true }] });
    const attempt = (agentType: string, modeId?: string) => ({ agentType, ...(modeId !== undefined && { settings: { modeId } }) });
    const attempts = [attempt(agent, askingMode), attempt(SECOND_AGENT, AGENTS.claude(model.url).askingMode)];
    const text = `Replace spaces in slugs with hyphens. ${marker}`;
    let { body } = await rest.comparisons.create({ sessionId, body: { text, attempts, permissions: "allow" } });
    while (body.state === "running" || body.state === "testing") {
      await sleep(POLL_MS);
      ({ body } = await rest.comparisons.read({ comparisonId: body.id }));
    }

    assert.partialDeepStrictEqual(body.attempts, [
      {
        state: "completed",
        testChanges: [{ path: "tests/spaces.sh", change: "created" }],
        verdict: { existingTests: "passed", ownTests: "fail_before", othersTests: { passed: 1, failed: 0 } },
      },
      {
        state: "completed",
        testChanges: [{ path: "tests/case.sh", change: "deleted" }],
        verdict: { existingTests: "failed", ownTests: "fail_before", othersTests: { passed: 0, failed: 1 } },
      },
    ]);
    for (const { usage, name } of body.attempts) assert((usage?.outputTokens ?? 0) > 0, `${name} has no usage.`);
    for (const request of model.requests.slice(before)) assert(request.body.includes("MANGO"), `${request.model} lacks the conversation.`);
  },
};
