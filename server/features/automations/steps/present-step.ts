import type { AutomationStep, RecordedStep } from "../../../../generated/gateway/types.ts";
import { type StoredStep, stepsBefore } from "./stored-step.ts";

/** Converts the steps of a run to the representation sent to clients. */
export function toSteps(steps: readonly AutomationStep[], stored: readonly StoredStep[]): RecordedStep[] {
  return steps.map(({ name, type }, place) => ({
    ...{ name, type, after: [...stepsBefore(steps, place)], status: "pending" },
    ...present(stored.find((step) => step.place === place)),
  }));
}

function present(step: StoredStep | undefined): Partial<RecordedStep> {
  if (step === undefined) return {};
  const { status, sessionId, turnId, question, comment, decidedBy, decideUntil, startedAt, endedAt, cost, error } = step;
  return {
    status,
    ...(sessionId === null ? {} : { sessionId }),
    ...(turnId === null ? {} : { turnId }),
    ...(question === null ? {} : { question }),
    ...(comment === null || comment === "" ? {} : { comment }),
    ...(decidedBy === null ? {} : { decidedBy }),
    ...(decideUntil === null ? {} : { decideUntil: instant(decideUntil) }),
    ...(startedAt === null ? {} : { startedAt: instant(startedAt) }),
    ...(endedAt === null ? {} : { endedAt: instant(endedAt) }),
    ...(cost === null ? {} : { cost }),
    ...(error === null ? {} : { error }),
  };
}

function instant(time: number): string {
  return new Date(time).toISOString();
}
