import type { Landing, SessionActivity, WaitOptions } from "#sdk";
import { waitForWork } from "#sdk/rest/wait-for-work";
import { isBehindHold, isOpenLanding, landingSummary, remainingTests } from "../../../shared/landing.ts";
import { pauseText } from "../../../shared/pause-text.ts";
import { EXIT, type ExitCode } from "../../exit-codes.ts";
import { sessionsAtWork } from "../../format/session-status.ts";
import type { Clients } from "../../gateway/clients.ts";
import { follow } from "../../gateway/follow.ts";
import { showProgress } from "../../local-file.ts";
import { printMessage, type Result } from "../../output.ts";
import { shortId } from "../../session-reference.ts";
import { harmless } from "../../style.ts";
import { followAdvice, landingRows, landingsResult, liveTable, placeText, waitAdvice } from "./report.ts";

const INTERRUPTED = "\nThe landings that have begun continue. Follow them with: diminuendo landings follow";

type Gateway = Pick<Clients, "rest" | "gateway">;

/** Exit codes by the short IDs of the sessions for which the command has failed. */
type Failures = Map<string, ExitCode>;

interface FollowOptions {
  readonly waits?: boolean;
  /** Whether a terminal gets a table that changes in place. */
  readonly showsTable?: boolean;
  readonly failures?: Failures;
  /** Number of the tasks, including those that a start has not created yet. They are followed once they exist. */
  readonly planned?: number;
}

/** Starts a landing for each session in order, and prints their steps until all have ended or are held. */
export async function startAndFollow(
  clients: Gateway,
  sessionIds: readonly string[],
  start: (sessionId: string) => Promise<{ readonly body: Landing }>,
  waits: boolean,
): Promise<Result> {
  const failures: Failures = new Map();
  const landings: Landing[] = [];
  process.once("SIGINT", interrupted);
  for (const id of sessionIds) {
    try {
      landings.push((await start(id)).body);
    } catch (error) {
      // Ctrl-C at a question sends no signal.
      if ((error as Error).name === "AbortError") return { warning: INTERRUPTED, exitCode: EXIT.interrupted };
      await fail(clients, failures, id, error);
    }
  }
  process.off("SIGINT", interrupted);
  const result = await followLandings(clients, landings, { waits, failures });
  const job = landings.find((each) => each.job !== undefined)?.job;
  return job === undefined ? result : { ...result, footer: [result.footer, followAdvice(job)].filter(Boolean).join("\n") };
}

/** Prints the steps of landings until each has ended, is held or waits behind a held one. */
export async function followLandings(
  { rest, gateway }: Gateway,
  first: readonly Landing[],
  { waits = true, showsTable = false, failures = new Map(), planned = 0 }: FollowOptions,
): Promise<Result> {
  process.once("SIGINT", interrupted);
  const hasTable = showsTable && process.stderr.isTTY;
  let [landings, open] = [first, first];
  let atWork: SessionActivity[] = [];
  let advice: string | undefined;
  const readEnded = ({ sessionId, id: landingId }: Landing) =>
    rest.landings.read({ sessionId, landingId }).then(
      ({ body }) => body,
      (error) => (error.code === "SESSION_NOT_FOUND" ? fail({ rest, gateway }, failures, sessionId, error) : Promise.reject(error)),
    );
  const read = async () => {
    // One request for all of them stays within the rate limit.
    open = await Array.fromAsync(rest.landings.list({ open: true, limit: 100 }));
    const next = landings.map((each) => (isOpenLanding(each) ? (open.find(({ id }) => id === each.id) ?? readEnded(each)) : each));
    const added = landings.length < planned ? furtherTasks(landings, open) : [];
    landings = [...(await Promise.all(next)).flat(), ...added];
    atWork = landings.some(({ state }) => ["working", "repairing", "reviewing"].includes(state)) ? await sessionsAtWork(rest) : [];
    return { body: landings };
  };
  const isOver = (all: readonly Landing[]) =>
    !waits || all.every((each) => !isOpenLanding(each) || each.state === "held" || isBehindHold(each, open));
  const wait = async (options: WaitOptions<readonly Landing[]>) => {
    if (isOver(first)) return { body: first };
    options.onUpdate?.(first);
    return waitForWork(read, isOver, options);
  };
  await follow(wait, {
    progressOf(all) {
      const summary = harmless(`${landingSummary(all, planned)} ${remainingTests(all, Date.now())}`);
      return hasTable ? liveTable(all, summary, process.stderr) : summary;
    },
    notesOf(all) {
      advice ??= waitAdvice(all);
      // Otherwise each merge would print all that are merely queued again.
      const showsPlace = ({ message }: Landing) => all.length === 1 || message !== undefined;
      const detailsOf = (each: Landing) => (showsPlace(each) ? [each.message, placeText(each)] : []);
      // The table has no room for the reason of a hold.
      const noted = hasTable ? all.filter(({ state }) => state === "held") : all;
      return [
        ...noted.flatMap((each) => landingRows([each], detailsOf, !process.stderr.isTTY)),
        ...atWork.flatMap((each) => agentNote(each, all) ?? []),
      ].concat(advice ?? []);
    },
  });
  if (waits) process.stderr.write("\n");
  const isDone = !waits || (landings.length >= planned && landings.every(({ state }) => state === "landed" || state === "ready"));
  const [exitCode = isDone ? EXIT.done : EXIT.unfinished] = failures.values();
  if (landings.length === 0) return { json: [], exitCode };
  const warning = `The command has failed for ${[...failures.keys()].join(", ")}; see above.`;
  return { ...landingsResult(landings, planned), ...(failures.size > 0 && { warning }), exitCode };
}

/** Returns the other tasks of the jobs of some landings, oldest first. Pure. @param open newest first */
function furtherTasks(known: readonly Landing[], open: readonly Landing[]): Landing[] {
  const [jobs, sessionIds] = [new Set(known.map(({ job }) => job)), new Set(known.map(({ sessionId }) => sessionId))];
  return open.filter(({ job, sessionId }) => job !== undefined && jobs.has(job) && !sessionIds.has(sessionId)).reverse();
}

/** Says that the agent of a landing or its reviewer needs an answer, or is paused; undefined otherwise. Pure. */
function agentNote({ session, pendingCount, pause }: SessionActivity, landings: readonly Landing[]): string | undefined {
  const landing = landings.find(({ sessionId }) => sessionId === session.id || sessionId === session.attemptOf);
  if (landing === undefined) return undefined;
  const id = shortId(session.id);
  const who = landing.sessionId !== session.id ? "A reviewer" : landing.state === "working" ? "A task" : "A repair";
  // The landing answers routine requests by itself.
  if (pendingCount > 0 && landing.needsPerson) return `${who} needs an answer: diminuendo chat --session ${id}`;
  return pause && harmless(`${id}  ${pauseText(pause)}`);
}

function interrupted(): void {
  printMessage(INTERRUPTED);
  process.kill(process.pid, "SIGINT");
}

async function fail({ gateway }: Gateway, failures: Failures, sessionId: string, error: unknown): Promise<[]> {
  const { message, exitCode } = (await import("../../failure.ts")).failureOf(error, gateway);
  showProgress("");
  process.stderr.write(`${shortId(sessionId)}  ${message}\n`);
  failures.set(shortId(sessionId), exitCode);
  return [];
}
