import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { Landing, RestClient } from "#sdk";
import { TaskPlan as PLAN_SHAPE } from "../../../../generated/gateway/file-shapes.ts";
import { shellWord } from "../../../../packages/strings/shell-words.ts";
import { wrap, wrapLines } from "../../../../packages/strings/wrap-text.ts";
import { counted } from "../../../shared/counted.ts";
import { requestedLogin } from "../../../shared/error-details.ts";
import { PlanStartError, startPlan, type TaskPlan } from "../../../shared/job-plan.ts";
import { type PlanTerms, planTerms, type TaskChoices } from "../../../shared/job-terms.ts";
import { checkPlan, proposeTasks } from "../../../shared/task-plan.ts";
import { hasTerminal, isConfirmed } from "../../confirmation.ts";
import { EXIT, type ExitCode } from "../../exit-codes.ts";
import { failureOf } from "../../failure.ts";
import type { Clients } from "../../gateway/clients.ts";
import { noteMissingSandbox } from "../../options/agent-settings.ts";
import { askForLogin } from "../../options/commit-options.ts";
import { readJson } from "../../options/json-file.ts";
import { printMessage, type Result } from "../../output.ts";
import { shortId } from "../../session-reference.ts";
import { harmless, marked } from "../../style.ts";
import { offerConsent } from "./consent.ts";
import { followLandings } from "./follow.ts";
import { followAdvice } from "./report.ts";

const LABEL_WIDTH = 13;
/** Stands for the tasks that are not proposed yet, to check the terms before a turn is paid for. */
const ANY_PLAN: TaskPlan = { name: "", tasks: [{ name: "", prompt: "", after: [] }] };

interface Request {
  readonly sessionId: string;
  readonly note: string;
  readonly choices: TaskChoices;
}

/** Gets a plan, asks for its approval, starts its tasks and follows them. */
export async function splitJob(
  { rest, gateway }: Pick<Clients, "rest" | "gateway">,
  { sessionId, note, choices }: Request,
  options: { readonly plan: string | undefined; readonly print: boolean; readonly yes: boolean; readonly detach: boolean },
): Promise<Result> {
  if (options.plan === undefined) {
    await planTerms(rest, sessionId, ANY_PLAN, choices);
    printMessage("The agent is splitting the job into tasks…");
  }
  const plan = options.plan === undefined ? await proposeTasks(rest, sessionId, note) : checkPlan(readJson(options.plan, PLAN_SHAPE));
  const json = JSON.stringify(plan, null, 2);
  if (options.print) return { json: plan, text: json };

  // The agent would answer differently the next time, so its plan is kept until all tasks exist.
  const file = options.plan ?? join(await mkdtemp(join(tmpdir(), "diminuendo-")), "plan.json");
  if (options.plan === undefined) await writeFile(file, `${json}\n`);
  const again = `${Object.keys(choices).length > 0 ? "the same options and" : "this command"}: diminuendo split ${shortId(sessionId)} --plan ${shellWord(file)}`;
  const failed = (message: string, exitCode: ExitCode): Result => ({ warning: `${message} ${again}`, exitCode });
  const interrupted = () => {
    printMessage(`\nThe start was interrupted. Start the missing tasks with ${again}`);
    process.kill(process.pid, "SIGINT");
  };
  let started: { job: string; landings: Landing[] };
  try {
    const terms = await planTerms(rest, sessionId, plan, choices);
    const repositoryIds = new Set(terms.sessions.flatMap(({ source }) => source?.repositoryId ?? []));
    for (const id of repositoryIds) await offerConsent(rest, id, hasTerminal() && !options.yes);
    process.stderr.write(`\n${planText(plan, terms, process.stderr.columns)}\n\n`);
    await noteMissingSandbox(rest, terms.sessions, choices.permissions === "allow");
    if (!options.yes && !hasTerminal())
      return { warning: `Nobody can be asked without a terminal. Confirm with ${again} --yes`, exitCode: EXIT.usage };
    if (!options.yes && !(await isConfirmed(`Start ${counted(plan.tasks.length, "task")}?`)))
      return failed("Nothing has started. You can edit the file of the plan, and start it with", EXIT.failed);
    process.once("SIGINT", interrupted);
    started = await startWithLogin(rest, plan, terms);
  } catch (error) {
    const { message, exitCode } = failureOf(error instanceof PlanStartError ? error.cause : error, gateway);
    // Ctrl-C at a question sends no signal.
    const code = (error as Error).name === "AbortError" ? EXIT.interrupted : exitCode;
    if (!(error instanceof PlanStartError)) return failed(`${message}\nTry again with`, code);
    const stop = error.started.length === 0 ? "" : `Stop them with: diminuendo landings stop-all ${harmless(shellWord(error.job))}\n`;
    return failed(`${harmless(error.describe(message))}\n${stop}Start the missing tasks with`, code);
  } finally {
    process.off("SIGINT", interrupted);
  }
  if (options.plan === undefined) await rm(dirname(file), { recursive: true, force: true });
  if (options.detach) return { json: started, text: harmless(started.job), footer: followAdvice(started.job) };
  printMessage(`The job has started. Ctrl-C ends only the wait.\n${followAdvice(started.job)}`);
  return followLandings({ rest, gateway }, started.landings, { showsTable: true });
}

/** Starts a plan. If a repository needs the user's own login, asks them, and continues. */
async function startWithLogin(rest: RestClient, plan: TaskPlan, terms: PlanTerms): ReturnType<typeof startPlan> {
  try {
    return await startPlan(rest, plan, terms);
  } catch (error) {
    const ownLogin = requestedLogin(Object(error).cause);
    if (ownLogin === undefined || !(error instanceof PlanStartError)) throw error;
    await askForLogin(rest, error.repositoryId ?? "", ownLogin).catch((cause) => Promise.reject(Object.assign(error, { cause })));
    return startWithLogin(rest, plan, terms);
  }
}

/** Words everything that a person approves. An agent has written the plan, so no character of it is hidden. Pure. */
export function planText({ name, tasks }: TaskPlan, { rows, warnings }: Pick<PlanTerms, "rows" | "warnings">, width = 0): string {
  const listed = tasks.map(({ name, prompt, after, changesTests = [], agent, repository }, index) => {
    const numbers = after.map((earlier) => tasks.findIndex((task) => task.name === earlier) + 1);
    const facts = [
      changesTests.length > 0 && `May change the tests ${changesTests.join(", ")}`,
      agent && `Agent: ${agent}`,
      repository && `Repository: ${repository}`,
    ];
    return [
      `${index + 1}. ${name}${numbers.length === 0 ? "" : ` (after ${numbers.join(", ")})`}`,
      ...facts.flatMap((fact) => (fact ? `   ${fact.replaceAll("\n", " ")}` : [])),
      prompt.trimEnd().replace(/^/gm, "   │ "),
    ].join("\n");
  });
  const terms = rows.map(({ label, value }) => {
    const lines = wrap(harmless(value), width === 0 ? Number.POSITIVE_INFINITY : width - LABEL_WIDTH);
    return label.padEnd(LABEL_WIDTH) + lines.join(`\n${" ".repeat(LABEL_WIDTH)}`);
  });
  const wrapped = (text: string) => wrapLines(marked(text), width);
  return [wrapped(name), ...listed.map(wrapped), terms.join("\n"), ...warnings.map(wrapped)].join("\n\n");
}
