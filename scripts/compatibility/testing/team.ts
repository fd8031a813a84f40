import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import type { LandingState, Session } from "../../../generated/gateway/types.ts";
import { comparisonClient, TEST_COMMAND } from "../../../server/repositories/comparisons/testing/test-comparisons.ts";
import { landingClient } from "../../../server/repositories/landings/testing/test-landings.ts";
import { FLAWED_WORK, reviewedFiles, reviewTeam } from "../../../server/repositories/reviews/testing/test-reviews.ts";
import { until } from "../../../server/test/fixtures/concordance-process.ts";
import { commitFiles } from "../../../server/test/fixtures/git-repository.ts";
import { type IdentityGateway, Person } from "../../../server/test/fixtures/identity-gateway.ts";
import { RELEASED } from "../releases.ts";

/* A team's gateway in production: accounts, a repository, and sessions in sandboxes, whose agents run their prompts in a shell. */

/** Contents of `team.json`. Its secrets are made up, and nothing in it expires. */
export interface RecordedTeam {
  readonly apiKey: string;
  readonly repositoryId: string;
  readonly sessions: Readonly<Record<"delivered" | "fork" | "reduced" | "hidden", string>>;
  /** Turn of `delivered` that has written `draft.txt`, after the commit. */
  readonly draftTurnId: string;
  /** Sessions of a job's tasks, of which the last waits for the held one. Recorded since 0.5.0. */
  readonly tasks?: Readonly<Record<"landed" | "held" | "waiting", string>>;
  /** Responses to the owner's GET requests, by path. */
  readonly responses: Readonly<Record<string, object>>;
}

/** Fields that a restart or another location changes. */
const VOLATILE = new Set(["status", "updatedAt", "lastSeq", "lastUsedAt", "lastSeenAt", "fetchedAt", "location", "cwd"]);

export async function recordedTeam(version: string): Promise<RecordedTeam> {
  return JSON.parse(await readFile(new URL(`${version}/team.json`, RELEASED), "utf8"));
}

/** Writes the agents file, and returns the gateway's variables. @param root has the repository `projects/shop` */
export async function teamEnvironment(root: string): Promise<Record<string, string>> {
  const [HOME, AGENTS_FILE] = [join(root, "home"), join(root, "agents.json")];
  await mkdir(HOME);
  await writeFile(AGENTS_FILE, JSON.stringify(reviewTeam({ outlivesGateway: false })));
  const sandbox = { SANDBOX: "required", SANDBOX_HOSTS: "none", SANDBOX_GRANTABLE_HOSTS: "*.example" };
  return { HOME, AGENTS_FILE, REPOSITORY_ROOTS: `main=${join(root, "projects")}`, ...sandbox };
}

export function teamClient(gateway: IdentityGateway, token: string) {
  const { call, post } = comparisonClient(gateway, token);
  const landings = landingClient(gateway, token);
  const get = <Body = object>(path: string) => call<Body>("GET", path);
  return {
    ...{ call, get, post, landings },
    run: (sessionId: string, text: string) => post<{ turnId: string; text: string }>("/turns", { sessionId, text }),
    /** Commits the changes of a session, and brings them into the repository as a branch. */
    async deliver(id: string, message: string): Promise<string> {
      const { to: tree } = await get<{ to: string }>(`/sessions/${id}/changes?scope=uncommitted`);
      const { commit } = await post<{ commit: string }>(`/sessions/${id}/commits`, { message, tree });
      await post(`/sessions/${id}/deliveries`, { commit, how: "branch" });
      return commit;
    },
  };
}

/** Fills a new gateway with a team's work. */
export async function workAsTeam(gateway: IdentityGateway, root: string): Promise<RecordedTeam> {
  const location = join(root, "projects/shop");
  await commitFiles(location, { ...reviewedFiles(), ".gitignore": "node_modules\n.env\n" });
  await rm(join(location, ".git/hooks"), { recursive: true, force: true });
  const owner = await gateway.owner();
  await new Person(gateway.url).join(await owner.invite("bob@example.com"), "bob@example.com");
  const { call, get, post, run, deliver, landings } = teamClient(gateway, await owner.token());
  expect(await call("PATCH", "/settings", { settings: { limit: 5 } })).not.toHaveProperty("code");
  const { key: apiKey } = await post<{ key: string }>("/api-keys", { name: "Script", permissions: ["session:read"] });
  const settings = {
    setupCommand: "mkdir -p node_modules; echo installed > node_modules/a",
    testCommand: TEST_COMMAND,
    fixCommand: "true",
  };
  const { id: repositoryId } = await post("/repositories", { kind: "folder", location, branchPattern: "work/{slug}", ...settings });
  const open = async (name: string, visibility?: Session["visibility"]) =>
    (await post("/sessions", { name, visibility, agentType: "author", source: { repositoryId } })).id;

  const delivered = await open("Delivered");
  await run(delivered, `${FLAWED_WORK}; echo home > ~/note`);
  const review = `/sessions/${delivered}/reviews/${(await post(`/sessions/${delivered}/reviews`, { agentType: "reviewer" })).id}`;
  await until("the review is ready", async () => (await get<{ state: string }>(review)).state === "ready");
  await deliver(delivered, "Replace spaces");
  await post(`/sessions/${delivered}/host-grants`, { host: "registry.example:443", scope: "repository" });
  const { turnId: draftTurnId } = await run(delivered, "echo draft > draft.txt");
  const { id: fork } = await post(`/sessions/${delivered}/fork`, { name: "Fork" });
  await post(`/sessions/${fork}/conversations`, {});
  await run(fork, "echo fork > fork.txt");

  const reduced = await open("Reduced");
  await run(reduced, "echo uncommitted > ü.txt; echo ignored > .env; chmod 600 .env");
  await post(`/sessions/${reduced}/archive`);
  await post("/storage/free", { sessionId: reduced });
  const hidden = await open("Hidden", "private");
  await run(hidden, "echo private");

  const task = async (commitMessage: string, script: string, state: LandingState, after?: string) => {
    const id = await landings.task(repositoryId, script, {
      job: "Shop",
      commitMessage,
      skipReview: true,
      ...(after && { after: [after] }),
    });
    await until(`the task is ${state}`, async () => (await landings.latest(id)).state === state);
    return id;
  };
  const landed = await task("Add notes", "echo notes > notes.txt", "landed");
  const held = await task("Add CI", "mkdir .ci; echo true > .ci/run", "held", landed);
  const tasks = { landed, held, waiting: await task("Copy notes", "cat notes.txt .ci/run > copy.txt", "waiting", held) };

  const sessions = { delivered, fork, reduced, hidden };
  const paths = [
    ...["/settings", "/members", "/api-keys", "/repositories", "/host-grants", "/landings?job=Shop", review],
    ...Object.values(sessions).flatMap((id) => [`/sessions/${id}`, `/sessions/${id}/messages`]),
    ...[delivered, fork].map((id) => `/sessions/${id}/changes`),
  ];
  const responses: Record<string, object> = {};
  for (const path of paths) {
    responses[path] = JSON.parse(JSON.stringify(await get(path), (key, value) => (VOLATILE.has(key) ? undefined : value)));
    expect(responses[path], path).not.toHaveProperty("code");
  }
  return { apiKey, repositoryId, sessions, draftTurnId, tasks, responses };
}
