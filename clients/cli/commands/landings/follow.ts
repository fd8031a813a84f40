import type { Landing } from "#sdk";
import { isOpenLanding, landingSummary, remainingTests } from "../../../shared/landing.ts";
import { EXIT, type ExitCode } from "../../exit-codes.ts";
import { sessionsAtWork } from "../../format/session-status.ts";
import type { Clients } from "../../gateway/clients.ts";
import { follow } from "../../gateway/follow.ts";
import type { Result } from "../../output.ts";
import { shortId } from "../../session-reference.ts";
import { harmless } from "../../style.ts";
import { landingRows, landingsResult, placeText, waitAdvice } from "./report.ts";

const INTERRUPTED = "\nThe landings that have begun continue. List them with: diminuendo landings";

/** Starts a landing for each session in order, and prints their steps until all have ended or are held. */
export async function startAndFollow(
  { rest, gateway }: Pick<Clients, "rest" | "gateway">,
  sessionIds: readonly string[],
  start: (sessionId: string) => Promise<{ readonly body: Landing }>,
  waits: boolean,
): Promise<Result> {
  process.once("SIGINT", () => {
    process.stderr.write(`${INTERRUPTED}\n`);
    process.kill(process.pid, "SIGINT");
  });
  const { failureOf } = await import("../../failure.ts");
  const failures = new Map<string, ExitCode>();
  const fail = (sessionId: string, error: unknown): [] => {
    const { message, exitCode } = failureOf(error, gateway);
    process.stderr.write(`${shortId(sessionId)}  ${message}\n`);
    failures.set(shortId(sessionId), exitCode);
    return [];
  };
  let landings: Landing[] = [];
  let asking: string[] = [];
  let advice: string | undefined;
  for (const id of sessionIds) {
    try {
      landings.push((await start(id)).body);
    } catch (error) {
      // Ctrl-C at a question sends no signal.
      if ((error as Error).name === "AbortError") return { warning: INTERRUPTED, exitCode: EXIT.interrupted };
      fail(id, error);
    }
  }
  const readEnded = ({ sessionId, id: landingId }: Landing) =>
    rest.landings.read({ sessionId, landingId }).then(
      ({ body }) => body,
      (error) => (error.code === "SESSION_NOT_FOUND" ? fail(sessionId, error) : Promise.reject(error)),
    );
  await follow(gateway, landings, {
    async read() {
      // One request for all of them stays within the rate limit.
      const open = await Array.fromAsync(rest.landings.list({ open: true, limit: 100 }));
      const next = landings.map((each) => (isOpenLanding(each) ? (open.find(({ id }) => id === each.id) ?? readEnded(each)) : each));
      landings = (await Promise.all(next)).flat();
      const atWork = landings.some(({ state }) => state === "repairing") ? await sessionsAtWork(rest) : [];
      asking = sessionIds.filter((id) => atWork.some(({ session, pendingCount }) => session.id === id && pendingCount > 0));
      return { body: landings };
    },
    isRunning: (all) => waits && all.some((each) => isOpenLanding(each) && each.state !== "held"),
    progressOf: (all) => harmless(`${landingSummary(all)} ${remainingTests(all, Date.now())}`),
    notesOf(all) {
      advice ??= waitAdvice(all);
      // Otherwise each merge would print all that are merely queued again.
      const showsPlace = ({ message }: Landing) => all.length === 1 || message !== undefined;
      return [
        ...landingRows(all, (each) => (showsPlace(each) ? [each.message, placeText(each)] : [])),
        ...asking.map((id) => `A repair needs an answer: diminuendo chat --session ${shortId(id)}`),
      ].concat(advice ?? []);
    },
  });
  if (waits) process.stderr.write("\n");
  const isDone = !waits || landings.every(({ state }) => state === "landed" || state === "ready");
  const [exitCode = isDone ? EXIT.done : EXIT.unfinished] = failures.values();
  if (landings.length === 0) return { json: [], exitCode };
  const warning = `The command has failed for ${[...failures.keys()].join(", ")}; see above.`;
  return { ...landingsResult(landings), ...(failures.size > 0 && { warning }), exitCode };
}
