import type { Landing, RestClient } from "#sdk";
import { columns } from "../../../../packages/strings/columns.ts";
import { shellWord } from "../../../../packages/strings/shell-words.ts";
import { wrap, wrapLines } from "../../../../packages/strings/wrap-text.ts";
import {
  FIX_COMMAND_ADVICE,
  isOpenLanding,
  isStalled,
  landingDetail,
  landingFinding,
  landingPlace,
  landingStep,
  landingSummary,
  latestLandings,
  remainingTests,
} from "../../../shared/landing.ts";
import type { Result } from "../../output.ts";
import { shortId } from "../../session-reference.ts";
import { harmless, marked, oneLine, utcSecond } from "../../style.ts";

const SUBJECT_LENGTH = 40;
const INDENT = " ".repeat(10);
const DETAIL_WIDTH = 80 - INDENT.length;

/** Words the place of a landing in its queue, or its next attempt. May be empty. */
export function placeText(landing: Landing): string {
  return landingPlace(landing, shortId).join("");
}

/** Returns the commands for the first waiting landing; undefined if none waits. */
export function waitAdvice(landings: readonly Landing[]): string | undefined {
  const waiting = landings.find(({ state, reason }) => state === "waiting" && reason !== "other_tasks");
  if (waiting === undefined) return undefined;
  const id = shortId(waiting.sessionId);
  return `A waiting landing continues by itself.\nTest again now with: diminuendo landings retry ${id}\nOr stop with: diminuendo landings stop ${id}`;
}

function allDetails(landing: Landing): string[] {
  return [landingDetail(landing), `${placeText(landing)} ${remainingTests([landing], Date.now())}`.trim()];
}

/** Returns the command that follows a job, or all open landings. */
export function followAdvice(job: string | undefined): string {
  const command = "diminuendo landings follow";
  return job === undefined ? `Follow it with: ${command}` : `Follow the job with: ${command} ${harmless(shellWord(job))}`;
}

/** Returns a row for each landing, with its details on indented lines below it, or else in the same line. */
export function landingRows(
  landings: readonly Landing[],
  detailsOf: (landing: Landing) => (string | undefined)[] = allDetails,
  isOneLine = false,
): string[] {
  const rows = columns(landings.map((each) => [shortId(each.sessionId), oneLine(each.subject, SUBJECT_LENGTH), landingStep(each)])).split(
    "\n",
  );
  return landings.map((landing, index) => {
    const details = [...detailsOf(landing), landing.pullRequestUrl].flatMap((text) => (text ? harmless(text).replace(/\s+/g, " ") : []));
    if (isOneLine) return [rows[index], ...details].join("  ");
    return [rows[index], ...details.flatMap((text) => wrap(text, DETAIL_WIDTH))].join(`\n${INDENT}`);
  });
}

/** Returns one line for each landing, and a summary, which together fit into a terminal. Ended landings are omitted first. Pure. */
export function liveTable(landings: readonly Landing[], summary: string, screen: { columns: number; rows: number }): string {
  const footer = ["", ...wrap(summary.trim(), screen.columns - 1)];
  const room = Math.max(1, screen.rows - footer.length - 1);
  const shown = landings.length <= room ? landings : landings.filter(isOpenLanding).slice(0, room);
  const subjectLength = Math.min(SUBJECT_LENGTH, Math.max(10, Math.floor(screen.columns / 3.5)));
  const rows = shown.map((each) => {
    const step = isStalled(each) ? landingStep(each) : each.state;
    const row = [shortId(each.sessionId), oneLine(each.subject, subjectLength), step.padEnd("repairing".length)];
    return [...row, oneLine(landingDetail(each).replace(/^It waits /, ""), screen.columns)];
  });
  const lines = columns(rows).split("\n");
  return [...lines.map((line) => (line.length < screen.columns ? line : `${line.slice(0, screen.columns - 2)}…`)), ...footer].join("\n");
}

/** Returns the command with which a person continues from a hold. */
function holdAdvice({ sessionId, isTaskDue, reason }: Landing): string {
  const id = shortId(sessionId);
  if (!isTaskDue) return `Review it with: diminuendo landings show ${id}`;
  return `${reason === "other_tasks" ? "Start it without the earlier task" : "Continue its task"} with: diminuendo landings approve ${id}`;
}

/** Returns a table of landings with their summary. @param planned see `landingSummary` */
export function landingsResult(landings: readonly Landing[], planned = 0): Result {
  if (landings.length === 0) return { json: [], note: "No landings." };
  const table = landingRows(landings).join("\n");
  const latest = latestLandings(landings);
  const held = landings.filter(({ state }) => state === "held");
  const footer = [...held.map(holdAdvice), waitAdvice(landings) ?? []].flat().join("\n");
  return {
    json: landings,
    text: `${table}\n\n${wrapLines(harmless(landingSummary(latest, planned)), process.stdout.columns)}`,
    ...(footer !== "" && { footer }),
  };
}

function taskLines({ task, job, after = [], changesTests = [] }: Landing): string[] {
  const rows = { Job: job, After: after.map(shortId).join(", "), "May change": changesTests.join(", "), Task: task?.trimEnd() };
  const lines = Object.entries(rows).flatMap(([label, text]) => (text ? `${label}: ${harmless(text).replaceAll("\n", "\n  ")}` : []));
  return lines.length === 0 ? [] : ["", ...lines];
}

function findingLines({ findings, state }: Landing): string[] {
  if (findings === undefined) return [];
  const lines = findings.map((finding) => `  ${harmless(landingFinding(finding)).replace(/\s+/g, " ")}`);
  const isBlocked = state === "held" && findings.some(({ effect }) => effect === "blocking");
  return ["", isBlocked ? "Findings (an approval dismisses those that block):" : "Findings:", ...lines];
}

/** Returns the steps of a landing, and its unread code or the changes since its approval as a patch. */
export async function landingResult(rest: RestClient, landing: Landing): Promise<Result> {
  const { sessionId, approvedCheckpoint: checkpoint, state } = landing;
  const steps = landing.steps.map(({ at, kind, text, output = "" }) =>
    `${utcSecond(at)}  ${kind.padEnd(8)}  ${text}\n${output}`.trimEnd().replaceAll("\n", "\n    "),
  );
  const history = [...landingRows([landing]), ...taskLines(landing), "", ...steps.map(harmless), ...findingLines(landing)].join("\n");
  const id = shortId(sessionId);
  const stop = `\nOr stop with: diminuendo landings stop ${id}`;
  if (landing.isTaskDue && landing.reason === "other_tasks")
    return { json: landing, text: history, ...(state === "held" && { footer: `\n${holdAdvice(landing)}${stop}` }) };
  try {
    // After the merge, the scope `since` would count the repairs as changes of the base.
    if (state === "landed" && landing.repaired === undefined) return { json: landing, text: history };
    const { from, to } = landing.repaired ?? (await rest.sessionChanges.list({ sessionId, scope: "since", checkpoint, limit: 1 })).body;
    // After an edit of the files, an approval covers more than the new code.
    const unread = landing.unread?.tree === to ? landing.unread : undefined;
    const patch = await (await rest.sessionChanges.patch({ sessionId, from: unread?.from ?? from, to: unread?.to ?? to })).body.text();
    const heading = unread === undefined ? "Changes since the approval" : "New code that nobody has read";
    const markers = /^-<{7} /m.test(patch)
      ? "The removed conflict markers come from the merge with the base, not from the approved work.\n"
      : "";
    const text = `${history}\n\n${heading}:\n${markers}${marked(patch).trimEnd() || "None."}`;
    const review = landing.reason === "unread" ? `\nLet a reviewer read it with: diminuendo landings review ${id} --reviewer AGENT` : "";
    const again = landing.isApprovedInAdvance ? "continue from these files" : landing.round > 0 && "try again";
    const reject = again ? `\nLet the agent ${again} with: diminuendo landings reject ${id} COMMENT` : "";
    const approve = landing.isTaskDue ? holdAdvice(landing) : `Continue with: diminuendo landings approve ${id} --tree ${to}`;
    const retry = landing.reason === "blocked" ? `\nOnce the cause is gone, try again with: diminuendo landings retry ${id}` : "";
    const decisions = `${retry}\n${approve}${review}${reject}${stop}`;
    const footer = state === "held" ? (await fixAdvice(rest, landing)) + decisions : waitAdvice([landing]);
    return { json: { ...landing, tree: to, patch }, text, ...(footer !== undefined && { footer }) };
  } catch (error) {
    return { json: landing, text: history, warning: harmless(`The changes cannot be read. ${(error as Error).message}`) };
  }
}

/** Returns lines that propose a fix command, if one could have spared a hold. Reading the proposal needs `integration:manage`. */
async function fixAdvice(rest: RestClient, { lacksFixCommand, repositoryId }: Landing): Promise<string> {
  if (!lacksFixCommand) return "";
  const proposal = await rest.repositorySetups.propose({ repositoryId }).catch(() => null);
  const command = shellWord(proposal?.body.settings.fixCommand ?? "COMMAND");
  return `\n${FIX_COMMAND_ADVICE}\nSet it with: diminuendo repositories update ${repositoryId} --fix ${harmless(command)}\n`;
}
