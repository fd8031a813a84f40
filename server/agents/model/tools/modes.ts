import type { SessionModes } from "../../../../generated/gateway/types.ts";
import { AgentError } from "../../runtime/agent-runtime.ts";
import type { NeededPermission } from "./tool.ts";

/** Modes by ID, with the permissions that a call needs in each. */
const MODES = {
  ask: { name: "Ask", description: "Asks before it changes files or runs commands.", asksFor: ["files", "commands"] },
  edit: { name: "Edit", description: "Changes files without asking. Asks before it runs commands.", asksFor: ["commands"] },
  auto: { name: "Auto", description: "Changes files and runs commands without asking.", asksFor: [] },
} as const satisfies Record<string, { name: string; description: string; asksFor: readonly NeededPermission["group"][] }>;

type ModeId = keyof typeof MODES;

const DEFAULT_MODE: ModeId = "ask";

/** The mode of a model agent: decides which tool calls need a permission. The session applies it whenever the agent starts. */
export class AgentModes {
  #current = DEFAULT_MODE;

  /** The modes for `settingsChanged`. */
  get modes(): SessionModes {
    const available = Object.entries(MODES).map(([modeId, { name, description }]) => ({ modeId, name, description }));
    return { currentModeId: this.#current, available };
  }

  /** Whether a call has to ask for its permission. */
  asksFor(group: NeededPermission["group"]): boolean {
    return (MODES[this.#current].asksFor as readonly string[]).includes(group);
  }

  /** @throws AgentError for an unknown mode */
  async set(modeId: string): Promise<void> {
    if (!isMode(modeId)) throw new AgentError({ code: "AGENT_FAILED", message: "The agent has no such mode." });
    this.#current = modeId;
  }
}

function isMode(modeId: string): modeId is ModeId {
  return Object.hasOwn(MODES, modeId);
}
