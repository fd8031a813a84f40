import { mkdir, readFile, symlink, writeFile } from "node:fs/promises";
import { delimiter, join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Review, SourceReference } from "../../../generated/gateway/types.ts";
import { SHELL_AGENT } from "../../../server/agents/sandbox/testing/shell-agent-entry.ts";
import { callRest, GatewayClient } from "../gateway-client.ts";
import { CHECKOUT } from "../gateway-process.ts";
import { inTemporaryFolder } from "../processes.ts";
import { type Figure, progress, report } from "../result.ts";
import { alternate, type Sample } from "../whole/compare.ts";
import { joinSession } from "../whole/echo-load.ts";
import { type MeasuredGateway, withGateway } from "../whole/gateway.ts";
import { createProject, registerProject, testOfMugs, timeInstallation } from "../whole/project.ts";
import { rounds, size } from "../whole/settings.ts";
import { settle } from "../whole/usage.ts";

/* Measures the waits of a task and its review on a project with real dependencies: the set-ups, and the tests of the findings. */

const TIMED_NODE = fileURLToPath(new URL("../programs/timed-node.sh", import.meta.url));
/** After this change, the total counts at most two of each item. */
const FLAWED_WORK = "sed -i 's/item.quantity/Math.min(item.quantity, 2)/' cart.js";
/** The reviewer claims a wrong total for each of these quantities. */
const CLAIMS = [3, 4, 2, 0].slice(0, size(4, 1));

type Key = "installation" | "session" | "reviewer" | "testSetup" | "firstRun" | "run" | "command" | "tests" | "commands";

const figures = await inTemporaryFolder(async (folder) => {
  const [project, programs] = [join(folder, "project"), join(folder, "programs")];
  progress("downloading the project's packages");
  await createProject(project);
  await mkdir(join(programs, "real"), { recursive: true });
  await Promise.all([symlink(TIMED_NODE, join(programs, "node")), symlink(process.execPath, join(programs, "real/node"))]);
  const env = { AGENTS_FILE: join(folder, "agents.json"), PATH: [programs, process.env["PATH"]].join(delimiter) };
  await writeFile(env.AGENTS_FILE, JSON.stringify({ author: SHELL_AGENT, reviewer: { ...SHELL_AGENT, env: { SCRIPT: reviewScript() } } }));
  return withGateway(CHECKOUT, (gateway) => measure(gateway, project, join(programs, "times")), env);
});
report({ row: "review", figures });

async function measure({ pid, port }: MeasuredGateway, project: string, timesFile: string): Promise<Figure[]> {
  const [source, client] = [await registerProject(port, project), await GatewayClient.connect(port)];
  progress("first session");
  await work(client, source);
  const [sample] = await alternate(rounds(), [client], async (): Promise<Sample<Key>> => {
    progress("task and review");
    await settle(pid);
    const installation = await timeInstallation(project);
    const sessionId = await work(client, source);
    const { reviewerSessionId, readyAt } = await review(client, port, sessionId);
    const [author, reviewer] = [await timesOf(port, sessionId), await timesOf(port, reviewerSessionId)];
    const timed = (await timedCommands(timesFile)).filter(({ began }) => began > reviewer.answeredAt);
    const runs = timed.filter(({ command }) => /\b(test|vitest)\b/.test(command));
    const [first, last] = [runs[0], runs.at(-1)];
    if (first === undefined || last === undefined) throw new Error("The review ran no test command.");
    const commands = runs.reduce((sum, { began, ended }) => sum + ended - began, 0);
    const resets = last.ended - first.began - commands;
    return {
      installation,
      session: author.setup,
      reviewer: reviewer.setup,
      // The set-up of a test run has no event. It begins with `node --version`.
      testSetup: first.began - Number(timed.find(({ command }) => command === "--version")?.began),
      firstRun: first.began - reviewer.answeredAt,
      command: commands / runs.length,
      run: commands / runs.length + resets / (runs.length - 1),
      commands,
      tests: readyAt - reviewer.answeredAt,
    };
  });
  client.close();
  const figure = (name: string, key: Key, beside: string, other: Key, maxRatio?: number): Figure => ({
    name,
    value: sample?.[key] ?? null,
    unit: "ms",
    beside: [{ name: beside, value: sample?.[other] ?? null, maxRatio }],
  });
  return [
    figure("set-up of a later session, wall time", "session", "`npm ci`", "installation", 0.25),
    figure("of a reviewer", "reviewer", "`npm ci`", "installation", 0.25),
    figure("of the test runs, with their copy for resets", "testSetup", "`npm ci`", "installation", 0.25),
    figure("from the reviewer's answer to the first test", "firstRun", "`npm ci`", "installation"),
    figure("one test run with its reset", "run", "its command", "command", 1.3),
    figure("all tests of a review", "tests", "their commands", "commands", 2),
  ];
}

/** Returns a shell script that writes the tests of the claims, and prints the findings. */
function reviewScript(): string {
  const pathOf = (quantity: number) => `test/mugs-${quantity}.test.js`;
  const findings = CLAIMS.map((each) => ({ path: "cart.js", severity: "high", claim: `Wrong for ${each} mugs.`, testPath: pathOf(each) }));
  return [...CLAIMS.map((each) => `echo '${testOfMugs(each)}' > ${pathOf(each)}`), `echo '${JSON.stringify({ findings })}'`].join("\n");
}

/** Returns the ID of a new session that has the flawed work. */
async function work(client: GatewayClient, source: SourceReference): Promise<string> {
  const { sessionId } = await joinSession(client, await client.createSession("author", source));
  await client.runTurn(sessionId, FLAWED_WORK);
  return sessionId;
}

/** Runs a review, and reads it after each change, as the console does. @throws Error if a finding gets the wrong label */
async function review(client: GatewayClient, port: number, sessionId: string): Promise<{ reviewerSessionId: string; readyAt: number }> {
  const path = `/sessions/${sessionId}/reviews`;
  const read = async () => ((await (await callRest(port, "GET", path)).json()) as { items: [Review] }).items[0];
  client.onEvent = ({ type }) => void (type === "review.updated" && read());
  const ended = client.event("review.updated", ({ state }) => state === "ready" || state === "failed");
  await Promise.all([ended, callRest(port, "POST", path, { agentType: "reviewer" })]);
  const readyAt = Date.now();
  const { findings, reviewerSessionId } = await read();
  const expected = CLAIMS.map((quantity) => (quantity > 2 ? "reproduced" : "not_reproduced"));
  if (findings.map(({ proof }) => proof).join() !== expected.join()) throw new Error(`Wrong findings: ${JSON.stringify(findings)}`);
  return { reviewerSessionId: String(reviewerSessionId), readyAt };
}

/** Returns the duration of a session's set-up, and the time at which its turn ended. @throws Error if the set-up has failed */
async function timesOf(port: number, sessionId: string): Promise<{ setup: number; answeredAt: number }> {
  const response = await callRest(port, "GET", `/sessions/${sessionId}/events?limit=200`);
  const { items } = (await response.json()) as { items: { type: string; ts: number; exitCode?: number }[] };
  const [started, exited, answer] = ["process.started", "process.exited", "turn_complete"].map((type) =>
    items.find((event) => event.type === type),
  );
  if (started === undefined || exited?.exitCode !== 0 || answer === undefined) throw new Error(`No set-up: ${JSON.stringify(items)}`);
  return { setup: exited.ts - started.ts, answeredAt: answer.ts };
}

/** Returns all commands of Node.js so far, with their times in Unix milliseconds. */
async function timedCommands(timesFile: string): Promise<{ began: number; ended: number; command: string }[]> {
  const lines = (await readFile(timesFile, "utf8")).matchAll(/^(\S+) (\S+) (.*)/gm);
  return Array.from(lines, ([, began, ended, command = ""]) => ({ command, began: Number(began) * 1000, ended: Number(ended) * 1000 }));
}
