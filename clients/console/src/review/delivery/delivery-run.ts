import { type Signal, signal } from "@preact/signals";
import type { NewLanding, RequestProgress } from "#sdk";
import { deliver, type Outcome, type Plan } from "../../../../shared/delivery.ts";
import type { Way } from "../../../../shared/next-step.ts";
import { rest } from "../../gateway/rest.ts";
import { readFromTab, storeInTab } from "../../page/tab-storage.ts";
import { forgetTexts } from "./use-texts.ts";

/** A delivery that runs, or whose outcome the person has not closed yet. */
export interface Run {
  /** With `landing`, that request replaces the steps. */
  readonly plan: Plan & { readonly landing?: NewLanding | undefined };
  readonly step: Way;
  readonly progress?: RequestProgress | undefined;
  readonly outcome?: Outcome;
}

const runs = new Map<string, Signal<Run | null>>();

/** Returns the delivery of a session. It continues while the person looks at other pages, and after a reload. */
export function runOf(sessionId: string): Signal<Run | null> {
  const known = runs.get(sessionId);
  if (known !== undefined) return known;
  const run = signal<Run | null>(null);
  runs.set(sessionId, run);
  const interrupted = readFromTab(`delivery ${sessionId}`);
  if (interrupted !== null) void startRun(JSON.parse(interrupted) as Plan);
  return run;
}

/** Runs a delivery. Never rejects. */
export async function startRun(plan: Run["plan"]): Promise<void> {
  const { sessionId, way } = plan;
  const run = runOf(sessionId);
  storeInTab(`delivery ${sessionId}`, JSON.stringify(plan));
  const report = (step: Way, progress?: RequestProgress) => {
    run.value = { plan, step, progress };
  };
  const outcome = await (plan.landing ? startLanding(plan, (progress) => report("commit", progress)) : deliver(rest, plan, report));
  storeInTab(`delivery ${sessionId}`, "");
  if (outcome.committed !== undefined) forgetTexts(sessionId, ["message"]);
  if (outcome.pullRequest !== undefined) forgetTexts(sessionId, ["title", "body"]);
  run.value = { plan, step: way, outcome };
}

async function startLanding(plan: Run["plan"], onProgress: (progress?: RequestProgress) => void): Promise<Outcome> {
  const { sessionId, key: idempotencyKey, login, landing, skipHooks = false, skipSigning = false } = plan;
  onProgress();
  try {
    if (login !== undefined) await rest.repositories.update({ repositoryId: login.repositoryId, body: { ownLogin: login.ownLogin } });
    await rest.landings.create({ sessionId, idempotencyKey, body: { ...landing, skipHooks, skipSigning } }, { onProgress });
    forgetTexts(sessionId, ["message", "title", "body"]);
    return {};
  } catch (error) {
    return { failure: { step: "commit", error: error as Error } };
  }
}
