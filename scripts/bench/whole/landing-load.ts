import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Landing, LandingPage } from "../../../generated/gateway/types.ts";
import { SHELL_AGENT } from "../../../server/agents/sandbox/testing/shell-agent-entry.ts";
import { callRest } from "../gateway-client.ts";
import { inTemporaryFolder } from "../processes.ts";
import { progress } from "../result.ts";
import type { Sample } from "./compare.ts";
import { type MeasuredGateway, withGateway } from "./gateway.ts";
import { GIT, type GitLog, recordGit } from "./git-log.ts";
import { commitFolder, registerRepository, writeFiles } from "./repository.ts";
import { settle } from "./usage.ts";

/** Tasks that are approved together. */
export interface Workload {
  /** The shell script of each task, in the order of the approvals. */
  readonly tasks: readonly string[];
  readonly files?: Readonly<Record<string, string>>;
  readonly fixCommand?: string;
  /** Duration of a test run; 0 by default. */
  readonly suiteSeconds?: number;
}

/** Totals of a workload, except for `commands`, which counts the git commands of one task. `timed` is their part in `TIMED`. */
export type LandingCounts = Sample<"runs" | "repairs" | "held" | "commands" | "timed" | "seconds">;

/** Commands that are repeated if a file has only just changed, so that their number depends on timing. */
const TIMED =
  /(^| )(config|for-each-ref|rev-parse|rev-list --(ignore-missing|no-walk=)|cat-file --batch-check=|diff-files|update-index|write-tree)/;

const POLL_MS = 200;
/** The agent's repair. It keeps both sides of a conflict, and changes nothing else, so a broken task stays held. */
const KEEP_BOTH = `for file in $(${GIT} diff --name-only --diff-filter=U); do sed -i -E '/^[|]{7}/,/^={7}/d; /^(<{7}|={7}|>{7})/d' "$file"; done`;
const AGENT = { ...SHELL_AGENT, env: { SCRIPT: `case $PROMPT in *"the gateway is landing it"*) ${KEEP_BOTH};; *) eval "$PROMPT";; esac` } };
/** A task that fails the suite. */
export const BREAK = "touch broken";
/** Prints a summary, as test runners do. With output that shows no test, each repair costs a further run for comparison. */
const VERDICT = "if [ -e broken ]; then echo '1 failed'; exit 1; fi; echo '1 passed'";

/** Returns tasks that each add another file. Pure. */
export function independentTasks(count: number): string[] {
  return Array.from({ length: count }, (_, index) => `echo ${index} > feature-${index}.txt`);
}

/** Lands the tasks of a workload with a new gateway of a checkout. */
export function land(checkout: string, workload: Workload): Promise<LandingCounts> {
  return inTemporaryFolder(async (folder) => {
    const { PATH, commandsOf } = await recordGit(folder);
    const env = { AGENTS_FILE: join(folder, "agents.json"), MAX_RUNNING_AGENTS: "100", PATH };
    await writeFile(env.AGENTS_FILE, JSON.stringify({ author: AGENT }));
    return withGateway(checkout, (gateway) => measure(gateway, workload, folder, commandsOf), env);
  });
}

/** @throws Error if the broken task lands */
async function measure(
  { pid, port }: MeasuredGateway,
  { tasks, files, fixCommand, suiteSeconds = 0 }: Workload,
  folder: string,
  commandsOf: GitLog["commandsOf"],
): Promise<LandingCounts> {
  const [project, runsFile, approvedFile] = [join(folder, "project"), join(folder, "runs"), join(folder, "approved")];
  await writeFiles(project, { "CHANGELOG.md": "# Changes\n\n", ...files });
  await commitFolder(project);
  const source = await registerRepository(port, project);
  // A real suite outlasts the approvals. Waiting for them keeps the counts independent of the machine's speed.
  const wait = `sleep ${suiteSeconds}; until [ -e '${approvedFile}' ]; do sleep 0.1; done`;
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

  const [runs, repairs] = [(await readFile(runsFile, "utf8")).length, landings.reduce((sum, each) => sum + each.repairs, 0)];
  const timed = commands.filter((command) => TIMED.test(command)).length / tasks.length;
  return { runs, repairs, held: held.length, commands: commands.length / tasks.length, timed, seconds };
}

/** Waits until each landing has landed or is held. */
async function endedLandings(port: number): Promise<Landing[]> {
  for (;;) {
    const { items } = (await (await callRest(port, "GET", "/landings")).json()) as LandingPage;
    if (items.every(({ state }) => state === "landed" || state === "held")) return items;
    await sleep(POLL_MS);
  }
}
