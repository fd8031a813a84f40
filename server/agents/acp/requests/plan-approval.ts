import type { PermissionOption, SessionMode } from "../../../../generated/gateway/types.ts";
import { fieldsOf } from "../../../core/util/objects.ts";
import type { KnownAgent } from "../../known-agents.ts";

/** ID of the option that the gateway adds if the agent has none for the user's mode. */
const KEEP_MODE = "keep-mode";

/** See `AgentSetup`. */
interface PlanningAgent {
  readonly known: KnownAgent | undefined;
  readonly modeBeforePlan: SessionMode | undefined;
}

/** Lets the plain approval of a plan return to the mode that the user had before, if each of the agent's approvals sets a mode. */
export class PlanApproval {
  readonly #setup: PlanningAgent;
  readonly #setMode: (modeId: string) => void;
  /** Mode to set once a tool call has ended. Until then the agent would overwrite it. */
  #due: { readonly toolCallId: string; readonly modeId: string } | null = null;

  constructor(setup: PlanningAgent, setMode: (modeId: string) => void) {
    this.#setup = setup;
    this.#setMode = setMode;
  }

  /**
   * Asks for a permission. For a plan, the option that keeps the mode is the first `allow_once`, which clients highlight and policies choose.
   *
   * @returns the agent's ID of the chosen option; undefined if there is none
   */
  async ask(
    toolCallId: string,
    options: readonly PermissionOption[],
    choose: (offered: readonly PermissionOption[]) => Promise<string | undefined>,
  ): Promise<string | undefined> {
    const { known, modeBeforePlan: mode } = this.#setup;
    const modes = known?.planApprovalModes ?? {};
    const plain = options.find(({ optionId, kind }) => kind === "allow_once" && Object.hasOwn(modes, optionId));
    if (plain === undefined || mode === undefined) return choose(options);
    const own = options.find(({ optionId }) => modes[optionId] === mode.modeId);
    const keeping = own ?? { optionId: KEEP_MODE, name: `Yes, and return to "${mode.name}"` };
    const chosen = await choose([{ ...keeping, kind: "allow_once" }, ...options.filter((option) => option !== own)]);
    if (chosen !== KEEP_MODE) return chosen;
    this.#due = { toolCallId, modeId: mode.modeId };
    return plain.optionId;
  }

  /** Handles the `update` of a `session/update`. */
  update(update: unknown): void {
    if (this.#due === null) return;
    const { toolCallId, status } = fieldsOf(update);
    if (toolCallId !== this.#due.toolCallId || (status !== "completed" && status !== "failed")) return;
    if (status === "completed") this.#setMode(this.#due.modeId);
    this.#due = null;
  }
}
