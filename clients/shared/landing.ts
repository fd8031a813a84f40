import type { Landing, LandingFinding, LandingState, LandingStatus } from "#sdk";
import { addDecimals } from "#sdk/view/decimals";
import { usageCost } from "./cost-text.ts";
import { counted } from "./counted.ts";
import { resetTime } from "./pause-text.ts";

/** Maximum number of the sessions that a place names. */
const MAX_NAMES = 3;

/** Whether a landing has not ended. A held one is open. Pure. */
export function isOpenLanding(status: Pick<LandingStatus, "state"> | undefined): boolean {
  return status !== undefined && !["landed", "ready", "stopped"].includes(status.state);
}

/** Whether a landing in progress has stalled until a person acts. A waiting one has not, because its cause is another session. Pure. */
export function isStalled({ state, needsPerson }: Pick<Landing, "state" | "needsPerson">): boolean {
  return needsPerson === true && state !== "waiting";
}

/** Words the step of a landing, for example "repair 1 of 3". Pure. */
export function landingStep(landing: LandingStatus & Pick<Landing, "needsPerson">): string {
  const { state, round, maxRounds } = landing;
  if (isStalled(landing)) return "needs you";
  return state === "repairing" ? `repair ${round} of ${maxRounds}` : state;
}

/** Returns the sentences beside the step: its reason or warning, the repairs, a flaky test, and what was checked. May be empty. Pure. */
export function landingDetail(landing: Landing): string {
  const { state, message, repairs, steps, findings = [], isUnread, isTaskDue } = landing;
  const last = (wanted: string) => steps.findLast(({ kind }) => kind === wanted)?.text;
  const count = counted(repairs, "repair");
  // A message can end with a command or with the agent's words, so the count and the lack of a reader come first.
  const repaired = message === undefined ? `${count}: ${last("repair") ?? ""}` : `After ${count}: ${message}`;
  const detail = [repairs > 0 && state !== "repairing" ? repaired : message, last("flaky")].filter(Boolean).join(" ");
  const isDone = state === "landed" || state === "ready";
  const having = (wanted: LandingFinding["effect"]) => findings.filter(({ effect }) => effect === wanted).length;
  const [unchecked, fixed] = [having("listed"), having("fixed")];
  const checks = [isDone && newTestsText(landing), isDone && fixed > 0 && `${counted(fixed, "finding")} fixed.`].filter(Boolean).join(" ");
  const unread = isUnread && !isTaskDue && state !== "stopped" && "Nobody has read it.";
  return [
    !isDone && unread,
    detail || (isDone && checks === "" && last("passed")),
    checks,
    unchecked > 0 && `${counted(unchecked, "finding is", "findings are")} unchecked.`,
    isDone && unread,
  ]
    .filter(Boolean)
    .join(" ")
    .replace(/\s+/g, " ")
    .trim();
}

/** Says whether the new tests of a task fail without its change. Empty if they have not run. Pure. */
export function newTestsText({ newTests }: Landing): string {
  if (newTests === undefined) return "";
  if (!newTests.failWithoutChange) return "Its new tests also pass without it.";
  return `${newTests.failures ? counted(newTests.failures, "new test fails", "new tests fail") : "Its new tests fail"} without it.`;
}

/** Returns the latest landing of each session. Pure. @param landings newest first, as the gateway lists them */
export function latestLandings(landings: readonly Landing[]): Landing[] {
  return landings.filter((each) => each === landings.find(({ sessionId }) => sessionId === each.sessionId));
}

/** Whether a landing waits for a task that is held, directly or through others. Pure. @param all the latest landings that are known */
export function isBehindHold(landing: Landing, all: readonly Landing[]): boolean {
  const chain = new Set([landing]);
  // The loop also visits the landings that it adds, each of them once.
  for (const { state, reason, after = [], waitsFor } of chain) {
    if (state !== "waiting" || reason !== "other_tasks") continue;
    if (all.some((each) => each.state === "held" && [...after, waitsFor].includes(each.sessionId))) return true;
    for (const each of all) if (after.includes(each.sessionId)) chain.add(each);
  }
  return false;
}

/**
 * Words the place of a landing in its queue, or its next attempt, as pieces of text and names. May be empty. Pure.
 * @param nameOf returns undefined for a session that is only counted
 */
export function landingPlace<Name>(
  { state, queue, retryAt, updatedAt }: Landing,
  nameOf: (sessionId: string) => Name | undefined,
  timeZone?: string,
): (Name | string)[] {
  if (retryAt !== undefined) return [`It tries again at ${resetTime(retryAt, Date.parse(updatedAt), timeZone)} at the latest.`];
  if (queue === undefined) return [];
  const [start, sessionIds, total] =
    queue.batchSize === undefined
      ? ["It is behind ", queue.waitsFor, queue.ahead]
      : [`It is ${state === "merging" ? "merged" : "tested"} together with `, queue.testedWith, queue.batchSize - 1];
  const names = sessionIds.flatMap((id) => nameOf(id) ?? []).slice(0, MAX_NAMES) as Name[];
  const all = total > names.length ? [...names, counted(total - names.length, "other landing")] : names;
  const separator = (index: number) => (index === 0 ? start : index < all.length - 1 ? ", " : " and ");
  return all.length === 0 ? [] : [...all.flatMap((name, index) => [separator(index), name]), "."];
}

/** Words the time until the test runs end that some landings are in or wait for. Empty without an estimate. Pure. */
export function remainingTests(landings: readonly Landing[], now: number): string {
  const ends = landings.flatMap(({ queue }) => (queue?.testsEndAt === undefined ? [] : Date.parse(queue.testsEndAt)));
  if (ends.length === 0) return "";
  const minutes = (Math.max(...ends) - now) / 60_000;
  if (minutes < 0) return "The test run takes longer than the last time.";
  return `The test run ends in ${minutes < 1 ? "less than a minute" : `about ${counted(Math.round(minutes), "minute")}`}.`;
}

const EFFECTS = { listed: "unchecked", pending: "reproduced", fixed: "fixed", blocking: "blocks the landing" };

/** Words a finding that concerns a landing. Pure. */
export function landingFinding({ path, line, effect, claim }: LandingFinding): string {
  return `${path}${line === undefined ? "" : `:${line}`} (${EFFECTS[effect] ?? effect}): ${claim}`;
}

/**
 * Says how many landings have landed, are unread, were repaired and wait, and what they have cost. Pure.
 * @param planned number of the tasks, including those whose sessions do not exist
 */
export function landingSummary(landings: readonly Landing[], planned = 0): string {
  const total = Math.max(planned, landings.length);
  const having = (...states: LandingState[]) => landings.filter((each) => states.includes(each.state) && !isStalled(each));
  const sentence = ({ length }: { readonly length: number }, one: string, many: string) => length > 0 && `${counted(length, one, many)}.`;
  const repaired = having("landed").filter(({ repairs }) => repairs > 0).length;
  const unread = having("landed").filter(({ isUnread }) => isUnread).length;
  const { behind = [], other = [] } = Object.groupBy(having("waiting"), (each) => (isBehindHold(each, landings) ? "behind" : "other"));
  const hasTasks = landings.some(
    ({ isApprovedInAdvance, job, steps }) => isApprovedInAdvance || job || steps.some(({ kind }) => kind === "task"),
  );
  const cost = costOf(landings);
  return [
    `${having("landed").length} of ${total} landed${repaired > 0 ? `, ${repaired} after repairs` : ""}${unread > 0 ? `, ${unread} unread` : ""}.`,
    sentence(having("ready"), "is ready to merge", "are ready to merge"),
    sentence(having("held"), "is held", "are held"),
    sentence(landings.filter(isStalled), "needs you", "need you"),
    sentence(behind, "waits behind a held task", "wait behind a held task"),
    sentence(other, "is waiting", "are waiting"),
    sentence(having("working", "queued", "testing", "reviewing", "repairing", "checking", "merging"), "is in progress", "are in progress"),
    sentence(having("stopped"), "was stopped", "were stopped"),
    sentence({ length: total - landings.length }, "has no session", "have no session"),
    cost && (hasTasks ? `Total cost: ${cost}.` : `Repairs cost ${cost}.`),
  ]
    .filter(Boolean)
    .join(" ");
}

/** Adds up the costs. Agents differ in whether they are charged and in their currency, so there is one sum for each unit. */
function costOf(landings: readonly Landing[]): string {
  const sum = (amounts: (string | undefined)[]) => amounts.reduce<string>((total, amount = "0") => addDecimals(total, amount), "0");
  const usages = landings.flatMap(({ usage }) => usage ?? []);
  const reported = usages.flatMap(({ credits, cost }) => (credits === undefined && cost) || []);
  const byCurrency = [...Map.groupBy(reported, ({ currency }) => currency)];
  const units = (["credits", "unchargedCredits"] as const).filter((unit) => usages.some((usage) => unit in usage));
  const totals = [
    ...byCurrency.map(([currency, costs]) => ({ cost: { currency, amount: sum(costs.map(({ amount }) => amount)) } })),
    ...units.map((unit) => ({ [unit]: sum(usages.map((usage) => usage[unit])) })),
  ];
  return totals.map((total) => usageCost({ inputTokens: 0, outputTokens: 0, ...total })).join(", ");
}

/** The advice for a landing with `lacksFixCommand`. */
export const FIX_COMMAND_ADVICE = "With a fix command, the gateway updates lock files and formats code by itself.";
