import { readdir, readFile, writeFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { DiminuendoClient, RestClient } from "../../clients/typescript/src/index.ts";
import { Issuer } from "../../conformance/target/issuer.ts";
import { startGithub } from "../../server/repositories/hosts/github/testing/mock-github-host.ts";
import { NODE_MODULES, TestPreview } from "../../server/sessions/previews/testing/test-preview.ts";
import { TestTerminal } from "../../server/sessions/processes/testing/test-terminal.ts";
import { git } from "../../server/test/fixtures/git-repository.ts";
import { TestClient } from "../../server/test/fixtures/test-client.ts";
import { LocalCluster, type LocalGateway } from "../cluster/local-cluster.ts";
import { queryOnce } from "../cluster/postgres.ts";
import { API_KEY } from "./model/model-api.ts";
import { ScriptedModel } from "./model/scripted-model.ts";
import { AGENTS } from "./rig/agents.ts";
import { type CompletedTurn, ScriptedSession, wasSent } from "./rig/scripted-session.ts";
import { testIsolated } from "./rig/test-isolated.ts";

/** Time limit of a call, which may wait for a takeover on a busy machine. */
const CALL_LIMIT_MS = 150_000;
const PORT = 3000;
/** Serves `page.txt` by HTTP and by WebSocket. */
const SERVER = `const page = () => require("fs").readFileSync("page.txt", "utf8").trim();
const server = require("http").createServer((_, response) => response.end(page())).listen(${PORT});
new (require("${NODE_MODULES}/ws").Server)({ server }).on("connection", (socket) => socket.send(page()));`;
const COMMIT = `echo '${SERVER}' > server.cjs; echo Hello > page.txt; echo .env > .gitignore; git add -A; git commit -qm "Add a page"`;
const UNCOMMITTED = `echo edited >> README.md; echo staged > staged.txt; git add staged.txt; echo untracked > draft.sh; chmod +x draft.sh
ln -s draft.sh link; echo ignored > .env; echo papaya | tr a-z A-Z`;
const DESCRIBE_FILES = "{ git status -sb --ignored; git log --format=%H; stat -c '%A %N' *; cat * .env; } 2>&1 | cat";

/** Starts a front and three workers in production mode. */
async function startCluster(model: ScriptedModel, issuer: Issuer): Promise<LocalCluster> {
  const cluster = new LocalCluster({ port: 0, hasBucket: true, report: console.log });
  onTestFinished(async () => {
    // Shown if the test fails.
    for (const name of await readdir(cluster.folder)) {
      if (name.endsWith(".log")) console.log(name, await readFile(join(cluster.folder, name), "utf8"));
    }
    await cluster.stop();
  });
  await cluster.open();
  const env = {
    NODE_ENV: "production",
    AUTH_URL: issuer.url,
    AUTH_AUDIENCE: "*",
    AGENTS_FILE: join(cluster.folder, "agents.json"),
    ANTHROPIC_API_KEY: API_KEY,
    SANDBOX: "required",
    SANDBOX_READ: join(NODE_MODULES, "ws"),
    INTEGRATION_NETWORKS: "127.0.0.1",
    PREVIEW_DOMAIN: "previews.example",
    // A busy machine must cause no takeover.
    TAKEOVER_TIME: "20000",
    LOG_LEVEL: "warn",
  };
  await writeFile(env.AGENTS_FILE, JSON.stringify({ claude: { runtime: "acp", ...AGENTS.claude(model.url).entry } }));
  await Promise.all((["front", "worker", "worker", "worker"] as const).map((role) => cluster.startGateway(role, env)));
  for (const { pid, disk } of cluster.gateways) expect(await readdir(`/proc/${pid}/root${dirname(disk)}`)).toEqual([basename(disk)]);
  return cluster;
}

/** Opens a terminal, and a preview of the session's server. Returns the terminal, and the worker on whose disk it is. */
async function inspect({ url, gateways }: LocalCluster, token: string, sessionId: string) {
  const client = await TestClient.connect(url, token);
  await client.join(sessionId);
  const terminal = await TestTerminal.open(url, client, sessionId, { token });
  const workspace = await terminal.run("pwd");
  const worker = gateways.find(({ disk }) => workspace.startsWith(`${disk}/`)) as LocalGateway;
  expect(worker, workspace).toMatchObject({ role: "worker" });

  await TestTerminal.open(url, client, sessionId, { token, command: "node server.cjs" });
  await client.next("ports.updated", ({ ports }) => ports.includes(PORT));
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  const preview = await TestPreview.open(
    { url, request: (method, path, options) => fetch(`${url}${path}`, { method, headers, body: JSON.stringify(options?.body) }) },
    sessionId,
    { port: PORT },
  );
  expect((await preview.get("/")).body).toBe("Hello");
  const socket = await preview.connect("/");
  await expect.poll(() => socket.messages).toEqual(["Hello"]);
  return { terminal, worker, socket };
}

/** Returns the tool calls in the last request to the model. A conversation that the gateway passes on as text has none. */
function toolCallsOf({ requests }: CompletedTurn): object[] {
  const { messages } = JSON.parse(requests.at(-1)?.body ?? "") as { messages: { content: string | { type: string }[] }[] };
  return messages.flatMap(({ content }) => (typeof content === "string" ? [] : content.filter(({ type }) => type === "tool_use")));
}

testIsolated(["SEAWEEDFS", "bwrap"], "Claude Code continues its pull request on another worker after the loss of a disk", async () => {
  const [model, issuer, host] = await Promise.all([ScriptedModel.start(), Issuer.start(), startGithub()]);
  const cluster = await startCluster(model, issuer);
  const [{ url }, token] = [cluster, await issuer.token({ user: "ada", tenant: "acme" })];
  const rest = new RestClient({ url, token });
  const client = new DiminuendoClient({ url, token, requestTimeoutMs: CALL_LIMIT_MS, silenceGraceMs: CALL_LIMIT_MS });
  onTestFinished(() => client.close());
  await client.connect();
  await rest.credentials.write({ name: "host", body: { value: host.token } });
  const repository = await rest.repositories.create({ body: { kind: host.kind, location: host.location, credential: "host" } });
  const settings = { modeId: AGENTS.claude(model.url).askingMode ?? "" };
  const source = { repositoryId: repository.body.id };
  const { id: sessionId } = (await client.createSession({ agentType: "claude", name: "Page", settings, source })).session;
  const session = new ScriptedSession(await client.join(sessionId), model, "");

  const first = await session.run([{ run: COMMIT }, { run: 'echo "user:$(whoami)"' }], { text: "Remember MANGO" });
  expect(wasSent(first, "user:agent"), "The agent has a sandbox.").toBe(true);
  const before = await inspect(cluster, token, sessionId);
  const [commit, branch] = [await before.terminal.run("git rev-parse HEAD"), await before.terminal.run("git branch --show-current")];
  const proposed = await rest.sessionPullRequests.propose({ sessionId, body: { commit, title: "Add a page" } });
  expect(proposed.body).toMatchObject({ number: 1, commit });
  await before.terminal.run("echo typed > by-hand.txt");
  const second = await session.run([{ run: 'git commit -q --allow-empty -m "Not pushed"' }, { run: UNCOMMITTED }]);
  const files = await before.terminal.run(DESCRIBE_FILES);
  expect(files).toMatch(/ M README.md\nA {2}staged.txt\n\?\? by-hand.txt\n\?\? draft.sh\n\?\? link\n!! .env/);

  // Files are stored after the end of their turn.
  const stored = () => queryOnce(cluster.env["DATABASE_URL"] ?? "", "SELECT FROM session_files WHERE seq >= $1", [second.end.seq]);
  await expect.poll(stored).toHaveLength(1);
  await cluster.lose(before.worker);
  await before.socket.closed;

  const third = await session.run();
  expect(toolCallsOf(second)).toHaveLength(4);
  expect(toolCallsOf(third)).toEqual(toolCallsOf(second));
  expect([wasSent(third, "MANGO"), wasSent(third, "PAPAYA")]).toEqual([true, true]);
  const after = await inspect(cluster, token, sessionId);
  expect(await after.terminal.run(DESCRIBE_FILES)).toBe(files);

  await session.run([{ run: 'git add -A; git commit -qm "Add the rest"; git push -q origin HEAD' }]);
  expect(await git(host.pushUrl, "log", "--format=%s", branch)).toBe("Add the rest\nNot pushed\nAdd a page\nFirst commit");
  const { body: pullRequest } = await rest.sessionPullRequests.read({ sessionId });
  expect(pullRequest).toMatchObject({ number: 1, commit: await after.terminal.run("git rev-parse HEAD") });
});
