import { hash } from "node:crypto";
import type { PermissionOption, SessionModes } from "../../../../generated/gateway/types.ts";
import { AgentError, type AgentPermission } from "../../runtime/agent-runtime.ts";
import type { AgentState } from "../agent-state.ts";
import { type NeededPermission, ToolFailure, type ToolRun } from "./tool.ts";

/** Maximum number of permissions that are remembered for a session. The oldest is forgotten first. */
const MAX_REMEMBERED = 200;

const ALLOW_ONCE = "allow";
const ALLOW_SESSION = "allow-session";

/** Modes by ID, with the permissions that a call needs in each. */
const MODES = {
  ask: { name: "Ask", description: "Asks before it changes files or runs commands.", asksFor: ["files", "commands"] },
  edit: { name: "Edit", description: "Changes files without asking. Asks before it runs commands.", asksFor: ["commands"] },
  auto: { name: "Auto", description: "Changes files and runs commands without asking.", asksFor: [] },
} as const satisfies Record<string, { name: string; description: string; asksFor: readonly NeededPermission["group"][] }>;

const DEFAULT_MODE: ModeId = "ask";

/** Asks users before tools change something, and remembers what they allowed for the session. */
export class Permissions {
  readonly #state: AgentState;
  readonly #modes: AgentModes;

  constructor(state: AgentState, modes: AgentModes) {
    this.#state = state;
    this.#modes = modes;
  }

  /** Whether a call has to ask first. */
  isNeeded(permission: NeededPermission | null): permission is NeededPermission {
    return permission !== null && this.#modes.asksFor(permission.group) && !this.isRemembered(permission);
  }

  /** Whether a user has allowed such calls for the rest of the session. */
  isRemembered(permission: NeededPermission | null): boolean {
    return permission !== null && this.#allowed.includes(permissionKey(permission));
  }

  /**
   * Asks for a permission.
   *
   * @param request the call as users see it
   * @throws ToolFailure if it is rejected
   */
  async ask(needed: NeededPermission, request: Omit<AgentPermission, "options">, { output, signal }: ToolRun): Promise<void> {
    const options: PermissionOption[] = [
      { optionId: ALLOW_ONCE, name: "Allow once", kind: "allow_once" },
      { optionId: ALLOW_SESSION, name: needed.sessionLabel, kind: "allow_always" },
      { optionId: "reject", name: "Reject", kind: "reject_once" },
    ];
    const { optionId } = await output.requestPermission({ ...request, options }, signal);
    signal.throwIfAborted();
    if (optionId === ALLOW_SESSION) await this.#state.change({ allowed: [...this.#allowed, permissionKey(needed)].slice(-MAX_REMEMBERED) });
    else if (optionId !== ALLOW_ONCE) {
      throw new ToolFailure("The user rejected this. Do not try the same in another way. Continue without it, or ask what to do.");
    }
  }

  get #allowed(): readonly string[] {
    return this.#state.fields.allowed ?? [];
  }
}

/** Returns a hash, because a command may contain secrets. */
function permissionKey({ group, subject }: NeededPermission): string {
  return hash("sha256", `${group}\0${subject}`, "base64url");
}

type ModeId = keyof typeof MODES;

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
