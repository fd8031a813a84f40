/* Decides the order of the landings of one queue. Pure. */
import type { LandingQueue } from "../../../generated/gateway/types.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { isoTime } from "../../core/util/text.ts";
import type { LandingEvent } from "./landing-events.ts";
import { candidateOf, isAllUnread, type StoredLanding } from "./stored-landing.ts";

/** The open landings of one repository and base, oldest first. */
export type Queue = readonly StoredLanding[];

type Changes = readonly (readonly [StoredLanding, LandingEvent])[];

/** Returns the landing that has to go before another one, although the lane may be free. */
export function blockerOf(landing: StoredLanding, queue: Queue): StoredLanding | undefined {
  const { deferredAt } = landing;
  const goesFirst = (other: StoredLanding) => deferredAt !== undefined && other.createdAt <= deferredAt && mayHelp(other, queue);
  return holderOfTurn(landing, queue) ?? queue.find(goesFirst);
}

/** Whether the tests of a landing may pass once the others that can land now have landed. */
export function othersMayHelp({ id, way }: StoredLanding, queue: Queue): boolean {
  return way !== "pull_request" && queue.some((other) => other.id !== id && mayHelp(other, queue));
}

/** Returns the landings that can take the lane, in their order. */
export function readyIn(queue: Queue): StoredLanding[] {
  const rank = ({ deferredAt, createdAt }: StoredLanding) => deferredAt ?? createdAt;
  const ready = queue.filter((landing) => landing.phase === "queue" && blockerOf(landing, queue) === undefined);
  return ready.sort((a, b) => rank(a) - rank(b));
}

/** Whether a passing run of a batch is all that a landing needs. Repairs and findings have further checks, on a run of their own. */
export function mayShareRun({ way, round, deferredAt, findings = [] }: StoredLanding): boolean {
  return way !== "pull_request" && round === 0 && deferredAt === undefined && findings.every(({ effect }) => effect === "listed");
}

/** Returns the effects that a landing has on the others when it has landed, or when its wait is over. */
export function effectsOf(cause: StoredLanding, queue: Queue): Changes {
  const hasLanded = cause.phase === "landed";
  return queue.flatMap((other): Changes => {
    // They return together, so that they share their test runs.
    if (other.phase === "wait") return [[other, { type: "resumed", cause: "queue" }]];
    return hasLanded && other.round > 0 && shareFile(cause, other) ? [[other, { type: "overtaken" }]] : [];
  });
}

/** Gives a free lane to the next landing, and describes the place of the others. */
export function planOf(queue: Queue): Changes {
  const leader = queue.find(({ hasLane }) => hasLane);
  const [next, batch] = [leader === undefined ? readyIn(queue)[0] : undefined, batchOf(leader, queue)];
  return queue.flatMap((landing): Changes => {
    if (landing === next) return [[landing, { type: "admitted" }]];
    if (landing.phase !== "queue") return [];
    const isBatched = batch.includes(landing);
    const message = isBatched ? testingMessage(landing, batch.length) : waitMessage(landing, queue);
    return message === landing.message ? [] : [[landing, { type: "placed", isBatched, message }]];
  });
}

export function testingMessage({ approval }: StoredLanding, batchSize: number): string {
  return `Running ${approval.tests.command}${batchSize === 1 ? "" : ` for ${batchSize} landings together`}`;
}

export function passedText(leader: StoredLanding): string {
  const { base, members = [] } = candidateOf(leader);
  const company = members.length === 0 ? "" : `, for ${members.length + 1} landings together`;
  return `The tests passed on top of ${base.name} at ${base.commit.slice(0, 10)}${company}.`;
}

/** Returns the place of a landing; undefined if it has none. @param visible IDs of the sessions that the reader may see */
export function placeOf({ id }: StoredLanding, queue: Queue, visible: ReadonlySet<string>): LandingQueue | undefined {
  const [landing, leader] = [queue.find((each) => each.id === id), queue.find(({ hasLane }) => hasLane)];
  if (landing === undefined) return undefined;
  const [batch, blocker] = [batchOf(leader, queue), blockerOf(landing, queue)];
  const sessions = (all: Queue) => all.flatMap((each) => (each !== landing && visible.has(each.sessionId) ? each.sessionId : []));
  const time = omitUndefined({ testsEndAt: leader?.testsEndAt === undefined ? undefined : isoTime(leader.testsEndAt) });
  if (batch.includes(landing)) return { ahead: 0, batchSize: batch.length, testedWith: sessions(batch), waitsFor: [], ...time };
  if (landing.phase !== "queue") return undefined;
  const ready = readyIn(queue);
  const ahead = new Set([...batch, ...(blocker === undefined ? ready.slice(0, ready.indexOf(landing)) : [blocker, ...ready])]).size;
  const hasOwnWait = blocker !== undefined && !batch.includes(blocker);
  return { ahead, testedWith: [], waitsFor: sessions(blocker === undefined ? batch : [blocker]), ...(!hasOwnWait && time) };
}

/** Returns the landing that has the lane, and those that it tests or merges with its own work. */
function batchOf(leader: StoredLanding | undefined, queue: Queue): Queue {
  if (leader === undefined) return [];
  const members = leader.phase === "test" || leader.phase === "merge" ? (leader.candidate?.members ?? []) : [];
  return [leader, ...queue.filter(({ id }) => members.some(({ landingId }) => landingId === id))];
}

function waitMessage(landing: StoredLanding, queue: Queue): string | undefined {
  if (holderOfTurn(landing, queue) !== undefined) return "It waits for the repair of another landing that changes the same files.";
  return landing.deferredAt === undefined || landing.round > 0 ? undefined : "Its tests have failed. It is tested again behind the others.";
}

/** A merge of the same files would undo the repair that another landing is paying for. */
function holderOfTurn(landing: StoredLanding, queue: Queue): StoredLanding | undefined {
  return landing.hasTurn ? undefined : queue.find((other) => other.hasTurn && isActive(other) && shareFile(landing, other));
}

/** Landings that wait for a turn do not count, so that no two landings wait for each other. */
function mayHelp(landing: StoredLanding, queue: Queue): boolean {
  const { way, deferredAt } = landing;
  return way !== "pull_request" && deferredAt === undefined && canLandNow(landing) && holderOfTurn(landing, queue) === undefined;
}

/** Whether a landing needs only the lane. Waiting for a repair or a review would leave that idle. */
function canLandNow(landing: StoredLanding): boolean {
  const { phase, hasLane, entry } = landing;
  return (phase === "queue" || hasLane || entry !== undefined) && !isAllUnread(landing);
}

function isActive({ phase, isPaused }: StoredLanding): boolean {
  return !isPaused && !["await_tasks", "work", "held", "wait", "await_review"].includes(phase);
}

function shareFile(one: StoredLanding, other: StoredLanding): boolean {
  return !new Set(one.paths).isDisjointFrom(new Set(other.paths));
}
