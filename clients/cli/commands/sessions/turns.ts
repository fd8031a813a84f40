import type { Answer, PendingRequest, RestClient, SessionActivity, WaitOptions } from "#sdk";
import { waitForWork } from "#sdk/rest/wait-for-work";
import { wrapLines } from "../../../../packages/strings/wrap-text.ts";
import { isOpenLanding } from "../../../shared/landing.ts";
import { pauseText } from "../../../shared/pause-text.ts";
import { command } from "../../command.ts";
import { askToConfirm, isInteractive } from "../../confirmation.ts";
import { CommandError, UsageError } from "../../errors.ts";
import { EXIT } from "../../exit-codes.ts";
import { formatTotals } from "../../format/changed-files.ts";
import { questionOf } from "../../format/question.ts";
import { statusText } from "../../format/session-status.ts";
import { follow } from "../../gateway/follow.ts";
import { SESSION } from "../../options/shared-options.ts";
import { type Result, styleOf } from "../../output.ts";
import { shortId } from "../../session-reference.ts";
import { harmless } from "../../style.ts";

export const COMMANDS = [
  command({
    name: "sessions wait",
    about: "wait until a session's agent has finished or needs an answer, and print its last message",
    details:
      "It exits with 0 if the last turn has succeeded, with 1 if it has failed, with 6 if the agent asks something, and else with 5. " +
      "It also waits for queued turns and background work. Ctrl-C ends only the wait.",
    example: "diminuendo sessions wait $ID",
    arguments: [SESSION],
    async run({ args: [sessionId], rest }) {
      const read = async () => ({ body: await activityOf(rest, sessionId) });
      // The first read is not patient, because the address may be wrong.
      const first = await read();
      const wait = async (options: WaitOptions<SessionActivity | undefined>) =>
        isRunning(first.body) ? waitForWork(read, (each) => !isRunning(each), options) : first;
      const progressOf = (each?: SessionActivity) => (each ? `${statusText(each)}…` : "");
      const activity = await follow(wait, { progressOf });
      const { pendingRequests: [request] = [], pause } = activity ?? {};
      if (request !== undefined) {
        const note = `${await requestText(request)}\nAnswer with: diminuendo sessions answer ${shortId(sessionId)}`;
        return { json: { sessionId, outcome: "waiting", request }, note, exitCode: EXIT.needsAnswer };
      }
      if (pause === undefined) return lastTurnResult(rest, sessionId);
      return { json: { sessionId, outcome: "paused", pause }, note: harmless(pauseText(pause)), exitCode: EXIT.unfinished };
    },
  }),
  command({
    name: "sessions stop",
    about: "stop the running turn of a session, or its background work",
    example: "diminuendo sessions stop $ID",
    arguments: [SESSION],
    run: async ({ args: [sessionId], rest }) => ({ json: (await rest.sessions.stop({ sessionId })).body, note: "Stopping the turn." }),
  }),
  command({
    name: "sessions answer",
    about: "answer the question or permission request of a session's agent",
    details: "ANSWER is the number or name of an option, or a text. A form takes one for each field. A terminal asks for missing ones.",
    example: "diminuendo sessions answer $ID 1",
    arguments: [SESSION, { name: "ANSWER", isOptional: true, isRest: true }],
    options: {
      request: { value: "ID", about: "only this request, as in sessions wait --json (default: the oldest)" },
      dismiss: { about: "decline to answer" },
    },
    // A permission may allow anything.
    confirmsDefault: ({ args: [, answer] }) => answer !== "",
    async run({ args: [sessionId, ...words], options, rest }) {
      const given = words.length === 1 && words[0] === "" ? [] : words;
      if (options.dismiss && given.length > 0) throw new UsageError("Give either ANSWER or --dismiss, not both.");
      const request = (await activityOf(rest, sessionId))?.pendingRequests.find(({ requestId: id }) => id === (options.request ?? id));
      if (request === undefined) throw new CommandError(`The session has no ${options.request ? "such " : ""}open request.`);
      process.stderr.write(`${await requestText(request)}\n`);
      const answer = options.dismiss ? { dismissed: true } : await readAnswer(request, given);
      const { body } = await rest.sessions.answer({ sessionId, body: { requestId: request.requestId, ...answer } });
      return { json: body, note: "dismissed" in answer ? "Dismissed." : "Answered." };
    },
  }),
];

/** Returns the activity of a session that is at work. Unlike `activityReader`, it does not take a failure for an idle session. */
async function activityOf(rest: RestClient, sessionId: string): Promise<SessionActivity | undefined> {
  return (await Array.fromAsync(rest.activity.list({ limit: 100 }))).find(({ session }) => session.id === sessionId);
}

/** Whether the agent's work continues without a person. Pure. */
function isRunning(activity: SessionActivity | undefined): boolean {
  if (activity === undefined || activity.pendingCount > 0) return false;
  const { activeTurn, background, pause, queuedTurns } = activity;
  return activeTurn !== null || background !== undefined || (pause === undefined ? queuedTurns > 0 : pause.resumesAt !== undefined);
}

async function lastTurnResult(rest: RestClient, sessionId: string): Promise<Result> {
  const [last] = (await rest.sessions.messages({ sessionId, limit: 1 })).body.items;
  if (last?.role !== "agent") {
    const isLanding = isOpenLanding((await rest.sessions.read({ sessionId })).body.landing);
    throw new CommandError(`The session has no finished turn.${isLanding ? " Follow its task with: diminuendo landings follow" : ""}`);
  }
  const { turnId, stopReason, emptyReason, separatedText: text = last.text } = last;
  const json = { sessionId, turnId, outcome: stopReason === "stopped" ? "stopped" : "complete", stopReason, text };
  const shown = process.stdout.isTTY ? await answerWithChanges(rest, sessionId, text) : text;
  const result = { json, ...(shown !== "" && { text: shown }) };
  if (stopReason === "error" || emptyReason !== undefined) {
    const reason = emptyReason ?? (await rest.sessions.read({ sessionId })).body.failure?.message ?? "";
    return { ...result, json: { ...json, outcome: "failed" }, warning: harmless(`The turn failed. ${reason}`), exitCode: EXIT.failed };
  }
  return stopReason === "end_turn" ? result : { ...result, footer: `The agent did not finish: ${stopReason}.`, exitCode: EXIT.unfinished };
}

async function answerWithChanges(rest: RestClient, sessionId: string, text: string): Promise<string> {
  const { formatMarkdown } = await import("../../format/markdown.ts");
  const { changes } = (await rest.sessions.read({ sessionId })).body;
  const summary = changes?.files ? `\n\n${formatTotals(changes)}. See: diminuendo sessions changes ${shortId(sessionId)}` : "";
  return formatMarkdown(text, styleOf(process.stdout), process.stdout.columns) + summary;
}

async function requestText(request: PendingRequest): Promise<string> {
  const { formatEvent } = await import("../../format/format-event.ts");
  const text = formatEvent(request, { activeTurn: null }, styleOf(process.stderr));
  return request.type === "question_requested" ? wrapLines(text, process.stderr.columns) : text;
}

/** Answers each step of a request with the next word, or else with a typed line. @throws UsageError */
async function readAnswer(request: PendingRequest, [word, ...others]: readonly string[], question = questionOf(request)): Promise<Answer> {
  const label = question.label.trimEnd();
  if (word === undefined && !isInteractive()) throw new UsageError(`ANSWER is missing for "${label.replace(/:$/, "")}".`);
  const result = question.submit(word ?? (await askToConfirm(label, "ANSWER")));
  if (result.kind === "invalid") throw new UsageError(harmless(result.problem));
  if (result.kind === "next") return readAnswer(request, others, result.question);
  if (others.length > 0) throw new UsageError(`Unexpected argument: ${others[0]}. Quote texts that contain spaces.`);
  return result.answer;
}
