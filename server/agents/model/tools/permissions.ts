import { createHash } from "node:crypto";
import type { PermissionOption } from "../../../../generated/gateway/types.ts";
import type { AgentPermission } from "../../runtime/agent-runtime.ts";
import type { AgentState } from "../agent-state.ts";
import type { AgentModes } from "./modes.ts";
import { type NeededPermission, ToolFailure, type ToolRun } from "./tool.ts";

/** Maximum number of permissions that are remembered for a session. The oldest is forgotten first. */
const MAX_REMEMBERED = 200;

const ALLOW_ONCE = "allow";
const ALLOW_SESSION = "allow-session";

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
    return permission !== null && this.#modes.asksFor(permission.group) && !this.#allowed.includes(permissionKey(permission));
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
  return createHash("sha256").update(`${group}\0${subject}`).digest("base64url");
}
