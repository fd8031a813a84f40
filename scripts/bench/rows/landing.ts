import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Landing, LandingPage } from "../../../generated/gateway/types.ts";
import { SHELL_AGENT } from "../../../server/agents/sandbox/testing/shell-agent-entry.ts";
import { callRest } from "../gateway-client.ts";
import { CHECKOUT } from "../gateway-process.ts";
import { inTemporaryFolder } from "../processes.ts";
import { type Figure, progress, report } from "../result.ts";
import { type MeasuredGateway, withGateway } from "../whole/gateway.ts";
import { GIT, type GitLog, recordGit } from "../whole/git-log.ts";
import { commitFolder, registerRepository, writeFiles } from "../whole/repository.ts";
import { settle } from "../whole/usage.ts";

/* Counts what the queue needs to land tasks that are approved together. */

interface Workload {
  readonly name: string;
  /** The shell script of each task, in the order of the approvals. */
  readonly tasks: readonly string[];
  readonly files?: Readonly<Record<string, string>>;
  readonly fixCommand?: string;
  readonly maxRuns?: number;
  readonly maxRepairs?: number;
}

const SUITE_SECONDS = 3;
const POLL_MS = 200;
/** The agent's repair. It keeps both sides of a conflict, and changes nothing else, so a broken task stays held. */
const KEEP_BOTH = `for file in $(${GIT} diff --name-only --diff-filter=U); do sed -i -E '/^[|]{7}/,/^={7}/d; /^(<{7}|={7}|>{7})/d' "$file"; done`;
const AGENT = { ...SHELL_AGENT, env: { SCRIPT: `case $PROMPT in *"the gateway is landing it"*) ${KEEP_BOTH};; *) eval "$PROMPT";; esac` } };
const BREAK = "touch broken";
/** Prints a summary, as test runners do. With output that shows no test, each repair costs a further run for comparison. */
const VERDICT = "if [ -e broken ]; then echo '1 failed'; exit 1; fi; echo '1 passed'";

const numbers = (count: number) => Array.from({ length: count }, (_, index) => index + 1);
const addFeature = (number: number) => `echo ${number} > feature-${number}.txt`;
const json = (value: object) => `${JSON.stringify(value, null, 2)}\n`;

const WORKLOADS: readonly Workload[] = [
  { name: "20 independent tasks", tasks: numbers(20).map(addFeature), maxRuns: 3 },
  { name: "the same, one broken", tasks: numbers(20).map(addFeature).with(10, BREAK), maxRuns: 13 },
  {
    name: "10 tasks that share a changelog",
    tasks: numbers(10).map((number) => `${addFeature(number)}; echo '- Feature ${number}.' >> CHANGELOG.md`),
    maxRepairs: 10,
  },
  {
    name: "10 tasks that add a dependency",
    tasks: numbers(10).map((number) => `npm install ./libs/lib-${number}`),
    files: {
      ...Object.fromEntries(numbers(10).map((each) => [`libs/lib-${each}/package.json`, json({ name: `lib-${each}`, version: "1.0.0" })])),
      "package.json": json({ name: "shop" }),
      "package-lock.json": json({ name: "shop", lockfileVersion: 3, requires: true, packages: { "": { name: "shop" } } }),
      ".npmrc": "offline=true\naudit=false\nfund=false\nupdate-notifier=false\n",
      ".gitignore": "node_modules/\n",
    },
    fixCommand: "npm install --package-lock-only",
    maxRepairs: 0,
  },
];

const figures: Figure[] = [];
for (const workload of WORKLOADS) {
  progress(workload.name);
  await inTemporaryFolder(async (folder) => {
    const { PATH, commandsOf } = await recordGit(folder);
    const env = { AGENTS_FILE: join(folder, "agents.json"), MAX_RUNNING_AGENTS: "100", PATH };
    await writeFile(env.AGENTS_FILE, JSON.stringify({ author: AGENT }));
    figures.push(...(await withGateway(CHECKOUT, (gateway) => measure(gateway, workload, folder, commandsOf), env)));
  });
}
report({ row: "landing", figures });

/** @throws Error if the broken task lands */
async function measure(
  { pid, port }: MeasuredGateway,
  { name, tasks, files, fixCommand, maxRuns, maxRepairs }: Workload,
  folder: string,
  commandsOf: GitLog["commandsOf"],
): Promise<Figure[]> {
  const [project, runsFile, approvedFile] = [join(folder, "project"), join(folder, "runs"), join(folder, "approved")];
  await writeFiles(project, { "CHANGELOG.md": "# Changes\n\n", ...files });
  await commitFolder(project);
  const source = await registerRepository(port, project);
  // A real suite outlasts the approvals. Waiting for them keeps the counts independent of the machine's speed.
  const wait = `sleep ${SUITE_SECONDS}; until [ -e '${approvedFile}' ]; do sleep 0.1; done`;
  const testCommand = `echo >> '${runsFile}'; ${wait}; ${VERDICT}`;
  await callRest(port, "PATCH", `/repositories/${source.repositoryId}`, { testCommand, fixCommand });
  const sessions: string[] = [];
  for (const text of tasks) {
    const { id } = (await (await callRest(port, "POST", "/sessions", { agentType: "author", source })).json()) as { id: string };
    await callRest(port, "POST", "/turns", { sessionId: id, text });
    sessions.push(id);
  }
  await settle(pid);

  progress("approvals");
  let [landings, seconds] = [[] as Landing[], 0];
  const commands = await commandsOf(async () => {
    const began = performance.now();
    for (const id of sessions) await callRest(port, "POST", `/sessions/${id}/landings`, { commitMessage: "Add a feature" });
    await writeFile(approvedFile, "");
    landings = await endedLandings(port);
    seconds = (performance.now() - began) / 1000;
    await settle(pid);
  });
  const held = landings.filter(({ state }) => state === "held");
  const broken = sessions.filter((_, index) => tasks[index] === BREAK);
  if (!broken.every((id) => held.some(({ sessionId }) => sessionId === id))) throw new Error("The broken task has landed.");

  const atMost = (value: number | undefined) => value !== undefined && { target: { at: "most", value } as const };
  const [runs, repairs] = [(await readFile(runsFile, "utf8")).length, landings.reduce((sum, each) => sum + each.repairs, 0)];
  const beside = (value: number) => ({ name: "one run each", value });
  return [
    { name: `${name}: test runs`, value: runs, unit: "", ...atMost(maxRuns), beside: beside(tasks.length) },
    { name: "repairs", value: repairs, unit: "", ...atMost(maxRepairs) },
    { name: "held landings", value: held.length, unit: "", ...atMost(broken.length) },
    { name: "git commands per task", value: commands.length / tasks.length, unit: "" },
    { name: "wall time", value: seconds, unit: "s", beside: beside(tasks.length * SUITE_SECONDS) },
  ];
}

/** Waits until each landing has landed or is held. */
async function endedLandings(port: number): Promise<Landing[]> {
  for (;;) {
    const { items } = (await (await callRest(port, "GET", "/landings")).json()) as LandingPage;
    if (items.every(({ state }) => state === "landed" || state === "held")) return items;
    await sleep(POLL_MS);
  }
}
