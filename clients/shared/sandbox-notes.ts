import type { Agent, AgentSandbox, AgentSettings, SettingValues } from "#sdk";

/** A reason why an agent's sessions are not fully isolated. */
export interface SandboxNote {
  readonly title: string;
  readonly cause: string;
  readonly remedy: string;
}

/** An agent with the settings that are chosen for it. */
export interface AgentChoice {
  /** Absent or empty for the default agent. */
  readonly agentType?: string | undefined;
  readonly settings?: SettingValues | null | undefined;
}

/** The way to sandboxes on one's own machine, where the gateway names no cause and no remedy. */
export const SANDBOX_SWITCH = "To turn the sandbox on, start with diminuendo --sandbox, or set SANDBOX=auto.";

/** Modes of the known agents in which they ask before they change anything. Any other one may approve by itself. */
const ASKING_MODE = /^(?:ask|default|dontAsk|manual|plan|read-only)$/;

/** Returns the notes about an agent's sandbox. There are none for a full sandbox, and none if sandboxes are off in development mode. */
export function sandboxNotes(sandbox: AgentSandbox | undefined): SandboxNote[] {
  const title = sandbox?.blocksPrograms ? "Cannot run programs" : "No sandbox";
  if (sandbox?.cause !== undefined) return [{ title, cause: sandbox.cause, remedy: sandbox.remedy ?? "" }];
  return (sandbox?.exceptions ?? []).map(({ cause, remedy }) => ({ title: "Sandbox with an exception", cause, remedy }));
}

/** Whether an agent starts programs on the gateway's machine without a sandbox. */
export function lacksSandbox({ sandbox }: Agent): boolean {
  return sandbox !== undefined && sandbox.state !== "active" && !sandbox.blocksPrograms;
}

/** Whether an agent in this mode may act without asking. */
export function isAutomaticMode(modeId: string): boolean {
  return !ASKING_MODE.test(modeId);
}

/**
 * Whether an agent is among the choices, and may act without asking there.
 *
 * @param approves whether its requests get approved without a person
 * @param usualMode its mode if none is chosen. If that is unknown, a program may: most begin in an automatic mode
 */
export function actsUnasked(agent: Agent, choices: readonly AgentChoice[], approves: boolean, usualMode?: string): boolean {
  return choices.some(({ agentType, settings }) => {
    if (agentType ? agentType !== agent.agentType : !agent.isDefault) return false;
    const mode = settings?.options?.["mode"] ?? settings?.modeId ?? agent.modeId ?? usualMode ?? agent.settings?.modes?.currentModeId;
    return approves || (mode === undefined ? agent.kind === "acp" : isAutomaticMode(String(mode)));
  });
}

/** Returns the agent of a session, with its current mode if it has reported one. @param chosen settings that it is about to get */
export function sessionChoice(
  agentType: string,
  reported: Pick<AgentSettings, "modes" | "options"> | null | undefined,
  chosen?: SettingValues,
): AgentChoice {
  const mode = reported?.modes?.currentModeId ?? reported?.options.find(({ category }) => category === "mode")?.value;
  return { agentType, settings: { ...(mode !== undefined && { modeId: String(mode) }), ...chosen } };
}

/** Returns the agents of an automation or of its steps. @param project its project, which has defaults */
export function agentChoicesOf(
  automation: AgentChoice & { readonly steps?: readonly (AgentChoice & { readonly type: string })[] | undefined },
  project?: AgentChoice,
): AgentChoice[] {
  const steps = automation.steps?.filter(({ type }) => type === "agent") ?? [automation];
  const usual = automation.agentType || project?.agentType;
  return steps.map((step) => {
    const agentType = step.agentType || usual;
    const inherited = agentType === usual ? automation.settings : null;
    const defaults = agentType === (project?.agentType ?? agentType) ? project?.settings : null;
    return { agentType, settings: { ...defaults, ...inherited, ...step.settings } };
  });
}

/** The things that an agent without a sandbox can do: in any case, in an automatic mode or by a policy, and after an answer. */
const EXPOSURES = {
  always: "can work",
  unasked: "can act without asking,",
  offered: "will not ask again if you choose to always allow this. It works",
};

/** Returns the sentence about agents without a sandbox. */
export function unsandboxedText(agents: readonly Agent[], exposure: keyof typeof EXPOSURES): string {
  const titles = new Intl.ListFormat("en").format(agents.map(({ title }) => title));
  const rights = agents.every(({ sandbox }) => sandbox?.cause === undefined) ? "your rights" : "the gateway's rights";
  // The page around a request already has the label.
  return `${exposure === "offered" ? "" : "No sandbox: "}${titles} ${EXPOSURES[exposure]} with ${rights}.`;
}
