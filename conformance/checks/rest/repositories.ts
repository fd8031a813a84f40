import { writeFile } from "node:fs/promises";
import type { Check } from "../../runner/check.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { verifyMatch } from "../../runner/connection.ts";
import { createFolder } from "../../target/repository-folder.ts";
import type { JsonObject } from "../../trace/format.ts";
import { createSession, join, runTurn, TURN_MS, waitForTurnEnd } from "../gateway/session-steps.ts";

const FORK = "REST-FORK-4";
const FAILURES = "REST-COMPARISON-5";
const MOVE = "REST-REPOSITORY-3";
const SETUP = "REST-SETUP-1";

/** Checks that need a git repository on the gateway's machine. */
export const REPOSITORY_CHECKS: readonly Check[] = [
  {
    id: "rest/repositories/fork-and-compare",
    covers: [FORK, FAILURES],
    about: "A fork gets a repository. In its comparisons, only tests that pass with their own code count against an attempt.",
    needs: {},
    async run(context) {
      const repository = { kind: "folder", location: await createFolder(context), testCommand: "sh tests/value.sh" };
      const repositoryId = await create(context, "repositories", repository, "REST-REPOSITORY-2");
      await checkFailures(context, await forkWithSource(context, repositoryId));
    },
  },
  {
    id: "rest/repositories/move",
    covers: [MOVE],
    about: "A repository moves to another folder, but not to that of another repository.",
    needs: {},
    async run(context) {
      const [first, second] = [await createFolder(context), await createFolder(context)];
      const moveTo = (id: string, location: string) =>
        context.request({ method: "PATCH", path: `/api/v1/repositories/${id}`, body: { location } });
      const id = await create(context, "repositories", { kind: "folder", location: first }, MOVE);
      verifyMatch({ id, location: second }, (await moveTo(id, second)).body, MOVE);
      await create(context, "repositories", { kind: "folder", location: first }, MOVE);
      verifyMatch({ code: "CONFLICT" }, (await moveTo(id, first)).body, MOVE);
      verifyMatch({ location: second }, (await context.request({ method: "GET", path: `/api/v1/repositories/${id}` })).body, MOVE);
    },
  },
  {
    id: "rest/repositories/setup",
    covers: [SETUP],
    about: "The set-up in a repository's file is only proposed, and needs a review again after a change.",
    needs: {},
    async run(context) {
      const location = await createFolder(context);
      const path = `/api/v1/repositories/${await create(context, "repositories", { kind: "folder", location }, SETUP)}`;
      const propose = async (setupCommand: string, needsReview: boolean) => {
        await writeFile(`${location}/diminuendo.json`, JSON.stringify({ setupCommand }));
        const { body } = await context.request({ method: "GET", path: `${path}/setup` });
        verifyMatch({ settings: { setupCommand }, needsReview }, body, SETUP);
        return String((body as JsonObject)["hash"]);
      };
      await context.request({
        method: "PATCH",
        path,
        body: { setupCommand: "echo saved", reviewedSetup: await propose("echo one", true) },
      });
      await propose("echo one", false);
      await propose("echo two", true);
      verifyMatch({ setupCommand: "echo saved" }, (await context.request({ method: "GET", path })).body, SETUP);
    },
  },
];

/** Returns the ID of the fork. */
async function forkWithSource(context: CheckContext, repositoryId: string): Promise<string> {
  const connection = await context.connect();
  const body = { source: { repositoryId } };
  const fork = await create(context, `sessions/${await createSession(connection, "echo")}/fork`, body, FORK);
  await join(connection, fork);
  // A turn waits for the clone.
  await waitForTurnEnd(connection, await runTurn(connection, fork, "Hello"));
  verifyMatch({ content: "one" }, await connection.ask({ type: "read_file", sessionId: fork, path: "value" }, FORK), FORK);
  const again = await context.request({ method: "POST", path: `/api/v1/sessions/${fork}/fork`, body });
  verifyMatch({ code: "INVALID_MESSAGE" }, again.body, FORK);
  return fork;
}

async function checkFailures(context: CheckContext, sessionId: string): Promise<void> {
  const connection = await context.connect();
  await join(connection, sessionId);
  const compare = async (text: string, expected: JsonObject[]) => {
    const attempts = [{ agentType: "scripted" }, { agentType: "echo" }];
    const comparisonId = await create(context, `sessions/${sessionId}/comparisons`, { text, attempts }, FAILURES);
    await connection.until({ type: "comparison.updated", comparisonId, state: "ready" }, FAILURES, new Map(), TURN_MS);
    const { body } = await context.request({ method: "GET", path: `/api/v1/comparisons/${comparisonId}` });
    verifyMatch({ attempts: expected }, body, FAILURES);
  };
  const changeTest = "write tests/value.sh grep -q two value";
  await compare(`${changeTest}\nwrite value two`, [{ provenFailures: ["base"] }, { provenFailures: [{ $is: "uuid" }] }]);
  await compare(changeTest, [{ provenFailures: [] }, { provenFailures: [] }]);
}

/** Creates a resource, and returns its ID. */
export async function create(context: CheckContext, path: string, body: JsonObject, rule: string): Promise<string> {
  const answer = await context.request({ method: "POST", path: `/api/v1/${path}`, body });
  verifyMatch({ id: { $is: "uuid" } }, answer.body, rule);
  return String((answer.body as JsonObject)["id"]);
}
