import type { NewAttempt } from "../../../generated/gateway/types.ts";

/** Returns the name of an attempt. By default it is that of its agent, with a number if the agent occurs several times. Pure. */
export function attemptName(attempt: NewAttempt, all: readonly NewAttempt[]): string {
  const alike = all.filter(({ name, agentType }) => (name ?? agentType) === attempt.agentType);
  return attempt.name ?? (alike.length === 1 ? attempt.agentType : `${attempt.agentType} ${alike.indexOf(attempt) + 1}`);
}
