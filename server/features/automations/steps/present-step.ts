import type { AutomationStep, RecordedStep } from "../../../../generated/gateway/types.ts";
import { isoTime } from "../../../core/util/iso-time.ts";
import { type StoredStep, stepsBefore } from "./stored-step.ts";

/** Converts the steps of a run to the representation sent to clients. */
export function toSteps(steps: readonly AutomationStep[], stored: readonly StoredStep[]): RecordedStep[] {
  return steps.map(({ name, type }, place) => ({
    ...{ name, type, after: [...stepsBefore(steps, place)], status: "pending" },
    ...toStepFields(stored.find((step) => step.place === place)),
  }));
}

function toStepFields(step: StoredStep | undefined): Partial<RecordedStep> {
  if (step === undefined) return {};
  const { status, sessionId, turnId, question, comment, decidedBy, decideUntil, startedAt, endedAt, cost, error } = step;
  return {
    status,
    ...(sessionId === null ? {} : { sessionId }),
    ...(turnId === null ? {} : { turnId }),
    ...(question === null ? {} : { question }),
    ...(comment === null || comment === "" ? {} : { comment }),
    ...(decidedBy === null ? {} : { decidedBy }),
    ...(decideUntil === null ? {} : { decideUntil: isoTime(decideUntil) }),
    ...(startedAt === null ? {} : { startedAt: isoTime(startedAt) }),
    ...(endedAt === null ? {} : { endedAt: isoTime(endedAt) }),
    ...(cost === null ? {} : { cost }),
    ...(error === null ? {} : { error }),
  };
}
