import { randomUUID } from "node:crypto";
import { posix } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { SCALARS } from "../../../generated/gateway/scalars.ts";
import type { ReviewerAnswer, TurnUsage } from "../../../generated/gateway/types.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { codePointCount, shortened } from "../../core/util/text.ts";
import { nullIfDeleted } from "../../sessions/api/background/background-sessions.ts";
import { runJobTurn } from "../../sessions/api/background/job-turn.ts";
import { memberCall } from "../../sessions/api/background/member-call.ts";
import { addUsage, costOf } from "../../sessions/api/background/turn-outcome.ts";
import { upToDateQuery } from "../../sessions/history/history.ts";
import { readLastMessage } from "../../sessions/history/turn-report.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import { isHeldPause } from "../../sessions/state/pause.ts";
import { correctionPrompt, promptWithSchema } from "../../sessions/structured-output/prompts.ts";
import { CheckpointDiff } from "../test-runs/checkpoint-diff.ts";
import { testPathMatcher } from "../test-runs/verdicts/test-paths.ts";
import type { StepInput } from "./review-store.ts";
import { repairPrompt } from "./review-texts.ts";
import { answerSchema, type ReviewParts } from "./reviews.ts";
import {
  advance,
  finishRepair,
  interrupt,
  numbersOf,
  presentReview,
  type ReviewKey,
  type StoredFinding,
  type StoredReview,
  spend,
} from "./stored-review.ts";

const MAX_CORRECTIONS = 2;

type StepKey = ReviewKey & StepInput;
type RunTurn = (number: number, text: string, usage?: TurnUsage) => ReturnType<typeof runJobTurn>;
type StepResult = { readonly usage: TurnUsage | undefined; readonly apply: (review: StoredReview) => void };

/** Creates the reviewer's session, unless it exists, and returns its ID; null if the step has ended. Runs on the author's owner. */
export async function forkReviewer(parts: ReviewParts, author: SessionRuntime, key: StepKey): Promise<string | null> {
  const { store, sessions } = parts;
  const review = await store.read(key);
  if (review?.step !== key.step) return null;
  const { agentType, settings, restrictions, work, isForked } = review;
  let sessionId = review.reviewerSessionId;
  if (sessionId === undefined || !(isForked || (await sessions.background.summary({ ...key, sessionId }).catch(nullIfDeleted)))) {
    const call = await memberCall(parts, author, review.requester, key.reviewId);
    await author.workspace.restoreFolder();
    // An incomplete fork has been deleted, and the ID of a deleted session cannot be used again.
    sessionId = randomUUID();
    await store.change(key, (changed) => Object.assign(changed, { reviewerSessionId: sessionId }));
    const name = shortened(`Review: ${author.record.name}`, SCALARS.SessionName.maxLength);
    const filesOnly = { checkpoint: work.checkpoint, restrictions, metadata: { review: { reviewId: review.id } } };
    await sessions.forker.forkAttempt(call, { name, agentType, filesOnly, ...omitUndefined({ settings }) }, sessionId);
  }
  await store.change(key, (changed) => Object.assign(changed, { isForked: true }));
  return sessionId;
}

/** Gets findings or repaired tests from the reviewer, and stores them. A repeated call continues. Runs on its owner. */
export async function askReviewer(parts: ReviewParts, reviewer: SessionRuntime, key: StepKey, signal: AbortSignal): Promise<unknown> {
  const { store } = parts;
  const review = await store.read(key);
  if (review?.step !== key.step) return;
  const { automationId } = review.allowance;
  const runTurn: RunTurn = async (number, text, usage) =>
    runJobTurn(parts, {
      ...{ usage, signal, permissions: review.permissions, maxCost: review.allowance.cost },
      countToday: automationId === undefined ? undefined : (cost) => countToday(parts, key, automationId, cost),
      call: await memberCall(parts, reviewer, review.requester, key.reviewId),
      requester: review.requester,
      id: `${review.id}.${key.step}.${number}`,
      prompt: async () => ({ text, writtenBy: "gateway" }),
      isStopped: async () => !(await store.isAt(key)),
      onWaiting: (isWaiting) =>
        store.change(key, (changed) => {
          const { pause } = reviewer.state;
          changed.state = isWaiting ? "waiting" : "reviewing";
          if (pause === null) delete changed.pause;
          else changed.pause = { resumes: !isHeldPause(pause.shown) };
        }),
    });
  const { usage, apply } = await (review.repairStep === key.step ? repairTests : askForFindings)(parts, review, reviewer, runTurn);
  return store.change(key, (changed) => {
    if (usage !== undefined) changed.usage = changed.usage === undefined ? usage : addUsage(changed.usage, usage);
    if (reviewer.record.authorship === "others") changed.isDirectedByOthers = true;
    spend(changed, costOf(usage));
    apply(changed);
  });
}

/** See `JobTurn.countToday`. It also counts after the review has been stopped. */
async function countToday({ store, automationCosts }: ReviewParts, key: StepKey, automationId: string, cost: number): Promise<number> {
  const { tenantId, reviewId, step } = key;
  let added = 0;
  const count = (review: StoredReview) => {
    added = cost - (review.countedCosts?.[step] ?? 0);
    if (added > 0) review.countedCosts = { ...review.countedCosts, [step]: cost };
  };
  await store.change({ tenantId, reviewId }, count, () => [automationCosts.add(automationId, added)]);
  return automationCosts.left(tenantId, automationId);
}

/** Runs the turn in which the reviewer repairs the tests that could not run. */
async function repairTests(parts: ReviewParts, review: StoredReview, reviewer: SessionRuntime, runTurn: RunTurn): Promise<StepResult> {
  const broken = presentReview(review, false).findings.filter(({ number }) => review.due.includes(number));
  const { state, end, usage } = await runTurn(0, repairPrompt(broken));
  const findings = broken.map((finding) => ({ ...finding, ...omitUndefined({ testPath: finding.test?.path }) }));
  const repaired = state === "completed" && end !== null ? await withTests(parts, review, reviewer, end.turnId, { findings }) : [];
  const tests = new Map(broken.map(({ number }, index) => [number, repaired[index]?.test]));
  return { usage, apply: (changed) => (state === "stopped" ? interrupt(changed) : finishRepair(changed, tests)) };
}

/** Runs the reviewer's turn and its corrections. */
async function askForFindings(parts: ReviewParts, review: StoredReview, reviewer: SessionRuntime, runTurn: RunTurn): Promise<StepResult> {
  const [{ storage, checker }, { tenantId }] = [parts, reviewer.log];
  const schema = await answerSchema();
  let text = promptWithSchema(review.prompt ?? "", schema);
  let usage: TurnUsage | undefined;
  /** The last valid answer, which counts if its correction fails. */
  let findings: StoredFinding[] | undefined;
  let failure: string | undefined;
  for (let correction = 0; correction <= MAX_CORRECTIONS; correction++) {
    const turn = await runTurn(correction, text, usage);
    [usage, failure] = [turn.usage, turn.error];
    if (turn.state === "stopped") findings = undefined;
    if (turn.state !== "completed" || turn.end === null) break;
    const message = await readLastMessage(await upToDateQuery(storage, reviewer.record.id), turn.end);
    const found = await checker.check(tenantId, "{}", message.replace(schema, ""));
    const checked = await checker.check(tenantId, schema, "output" in found ? (JSON.stringify(found.output, tidied) ?? "") : message);
    const isCorrected = findings !== undefined;
    if ("output" in checked) {
      const answer = withoutRepeats(checked.output as ReviewerAnswer);
      findings = await withTests(parts, review, reviewer, turn.end.turnId, answer);
      const lacking = findings.filter(({ test }, index) => test === undefined && answer.findings[index]?.testPath !== undefined);
      if (lacking.length === 0 || isCorrected || review.tests.command === null) break;
      text = correctionPrompt(
        lacking.map(({ number, message }) => `Finding ${number}: ${message}`),
        schema,
      );
    } else {
      failure = "The reviewer's answer is not a valid list of findings. Read it in the reviewer's session.";
      text = correctionPrompt(checked.problems, schema);
    }
  }
  if (findings === undefined) return { usage, apply: (changed) => interrupt(changed, failure) };
  const due = numbersOf(findings.filter(({ test }) => test !== undefined));
  return { usage, apply: (changed) => advance(changed, due.length > 0 ? "testing" : "ready", { findings, due }) };
}

/** Replacer for `JSON.stringify` that corrects harmless deviations: a bare list, empty fields, capitals, and the name of a test case. */
function tidied(name: string, value: unknown): unknown {
  if (name === "" && Array.isArray(value) && value.length > 0) return { findings: value };
  if (typeof value === "string" && name === "severity") return value.toLowerCase();
  return (typeof value === "string" && name === "testPath" ? value.split("::")[0] : value) || undefined;
}

function withoutRepeats({ findings }: ReviewerAnswer): ReviewerAnswer {
  return { findings: findings.filter((finding, index) => findings.findIndex((other) => isDeepStrictEqual(other, finding)) === index) };
}

/** Adds to each claim its test, as the reviewer had it after a turn, or the reason why it has none. Takes nothing else of its files. */
async function withTests(
  { storage: { layout }, checkpoints }: ReviewParts,
  { work, base, tests }: StoredReview,
  reviewer: SessionRuntime,
  turnId: string,
  answer: ReviewerAnswer,
): Promise<StoredFinding[]> {
  const { id } = reviewer.record;
  const workspace = layout.workspace(id);
  // Agents often name files by their absolute paths, which may lead through a symlink.
  const relativePath = (path: string) => posix.normalize(path.split(workspace.slice(workspace.indexOf(id)).concat("/")).at(-1) ?? path);
  const paths = answer.findings.map(({ testPath }) => testPath && relativePath(testPath));
  const checkpoint = (await checkpoints.ofTurn(reviewer, turnId))?.after ?? work.checkpoint;
  await reviewer.workspace.restoreFolder();
  // The store of a fork has all objects of its original.
  const between = (from: string, to: string) =>
    CheckpointDiff.open(layout, { sessionId: id, checkpoint: from }, { sessionId: id, checkpoint: to });
  const diff = await between(work.checkpoint, checkpoint);
  const edits = await diff.paths();
  const created = edits.filter(({ path, before, after }) => paths.includes(path) && !before && after?.mode.startsWith("100"));
  const [contents, isTest] = [await diff.contents(created), testPathMatcher(tests.paths ?? [])];

  const ofWork = await (await between(base, work.checkpoint)).paths();
  // A path that was copied from the diff has a prefix.
  const placeOf = (path: string) => [path, path.replace(/^[ab]\//, "")].find((one) => ofWork.some((file) => file.path === one)) ?? path;
  const testAt = (path: string | undefined): Pick<StoredFinding, "test" | "message"> => {
    if (tests.command === null) return { message: "The repository has no test command." };
    if (path === undefined) return { message: "The reviewer has written no test for it." };
    const unusable = (reason: string) => ({ message: safeMessage(`Its test ${shortened(path, 200)} ${reason}.`) });
    const index = created.findIndex((file) => file.path === path);
    const [mode, source] = [created[index]?.after?.mode, contents[index]?.newText];
    if (edits.some((edit) => edit.path === path && edit.before)) return unusable("changes an existing file, but has to be a new one");
    if (mode === undefined) return unusable("was not created, or git ignores it");
    if (paths.indexOf(path) !== paths.lastIndexOf(path)) return unusable("also belongs to another finding, but each needs its own file");
    if (!isTest(path)) return unusable(`is outside of the test paths, such as ${(tests.paths ?? ["tests/", "*.test.*"]).join(" or ")}`);
    if (!source || codePointCount(source) > LIMITS.findingTest) return unusable(`is not a text of 1 to ${LIMITS.findingTest} characters`);
    return { test: { path, source, mode } };
  };
  return answer.findings.map(({ path, line, severity, claim }, index) => ({
    ...{ number: index + 1, path: placeOf(relativePath(path)), ...omitUndefined({ line }), severity, claim },
    ...testAt(paths[index]),
  }));
}
