import { SETTING_VARIABLES } from "../../../core/config/sandbox.ts";
import { sizeText } from "../../../core/config/sizes.ts";
import { inOneLine } from "../../../core/util/text.ts";
import type { SandboxLimits } from "../../process/isolation.ts";
import type { AgentEvent } from "../../runtime/agent-runtime.ts";

const RESOURCES = { processes: "processes", memory: "memory", diskReserve: "disk" } as const;

export type ExceededLimit = Extract<AgentEvent, { type: "sandbox.limit_exceeded" }>;

/** Consequence of an exceeded limit. */
export type LimitOutcome = { readonly killed: "nothing" | "sandbox" } | { readonly killed: "program"; readonly program: string };

/**
 * Returns the event for an exceeded limit. Pure.
 *
 * @param isOfEntry whether the agent's entry in the catalogue overrides the variable
 */
export function exceededLimit(name: keyof SandboxLimits, limit: number, isOfEntry: boolean, outcome: LimitOutcome): ExceededLimit {
  const setting = isOfEntry ? `sandbox.${name}` : SETTING_VARIABLES[name];
  const cause = {
    processes: `The session exceeded its limit of ${limit} processes and threads.`,
    memory: `The session exceeded its memory limit of ${sizeText(limit)}, which includes temporary files.`,
    diskReserve: `The disk is almost full, and the session wrote into its reserve of ${sizeText(limit)}.`,
  }[name];
  const remedy = name === "diskReserve" ? "Delete files, or ask an operator to lower" : "An operator can raise";
  const message = `${cause} ${effectOf(outcome)} ${remedy} ${setting}${isOfEntry ? " in the agent's entry" : ""}.`;
  return { type: "sandbox.limit_exceeded", resource: RESOURCES[name], limit, ...outcome, setting, message };
}

/** Returns the event for a sandbox that has exceeded its share of the container's memory, in bytes. Pure. */
export function exceededShare(share: number, outcome: LimitOutcome): ExceededLimit {
  const setting = "MAX_RUNNING_AGENTS";
  const limit = share - (share % 2 ** 20);
  const cause = `The sessions of this gateway have almost used up its memory, and this one exceeded its share of ${sizeText(limit)}.`;
  const message = `${cause} ${effectOf(outcome)} Try again later, or ask an operator to add memory or to lower ${setting}.`;
  return { type: "sandbox.limit_exceeded", resource: "memory", limit, ...outcome, setting, message };
}

function effectOf(outcome: LimitOutcome): string {
  if (outcome.killed === "program") return `The program "${inOneLine(outcome.program)}" was killed.`;
  return { nothing: "Programs that keep writing will be killed.", sandbox: "All of its programs were killed." }[outcome.killed];
}
