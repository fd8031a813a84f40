import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { join } from "node:path";
import type {
  JoinedSession,
  PermissionOption,
  PermissionRequested,
  SettingsUpdated,
  Turn,
  TurnComplete,
  TurnEvent,
  TurnOptions,
} from "../../../clients/typescript/src/index.ts";
import type { ModelRequest, ScriptedModel, Step } from "../model/scripted-model.ts";

/** Options of a turn, and the text of its prompt. */
export type PromptOptions = TurnOptions & { readonly text?: string };

export interface CompletedTurn {
  readonly end: TurnComplete;
  readonly events: readonly TurnEvent[];
  /** Requests that the model received during the turn. */
  readonly requests: readonly ModelRequest[];
}

/** A session whose turns follow scripts. Its user allows each permission request once. */
export class ScriptedSession {
  readonly joined: JoinedSession;
  readonly workspace: string;
  /** Modes and options of the agent, as last reported. */
  settings: Pick<SettingsUpdated, "modes" | "options" | "account"> = { modes: null, options: [] };
  /** Chooses the answer to a permission request. Without an option, the request is dismissed. */
  decide = async ({ options }: PermissionRequested): Promise<PermissionOption | undefined> =>
    options.find(({ kind }) => kind === "allow_once");
  readonly #model: ScriptedModel;

  constructor(joined: JoinedSession, model: ScriptedModel, workspace: string) {
    this.joined = joined;
    this.#model = model;
    this.workspace = workspace;
    joined.on("permission_requested", (request) => void this.#answer(request));
    joined.on("settings.updated", (settings) => {
      this.settings = settings;
    });
  }

  get id(): string {
    return this.joined.id;
  }

  /** Returns the absolute path of a file in the workspace. */
  path(name: string): string {
    return join(this.workspace, name);
  }

  has(name: string): boolean {
    return existsSync(this.path(name));
  }

  /** Starts or queues a turn in which the model follows `steps`. */
  begin(steps: readonly Step[], { text = "Do it", ...options }: PromptOptions = {}): Promise<Turn> {
    return this.joined.runTurn(`${text} ${this.#model.script(steps)}`, { whenBusy: "queue", ...options });
  }

  /** Runs a turn in which the model follows `steps`, and asserts that it completes. */
  async run(steps: readonly Step[] = [], options: PromptOptions = {}): Promise<CompletedTurn> {
    const before = this.#model.requests.length;
    return { ...(await completionOf(await this.begin(steps, options))), requests: this.#model.requests.slice(before) };
  }

  async #answer(request: PermissionRequested): Promise<void> {
    const once = await this.decide(request);
    // The agent may have withdrawn its request.
    this.joined.answer(request.requestId, once === undefined ? { dismissed: true } : { optionId: once.optionId }).catch(() => undefined);
  }
}

/** Waits for the end of a turn, and asserts that it has completed. */
export async function completionOf(turn: Turn): Promise<Omit<CompletedTurn, "requests">> {
  const events: TurnEvent[] = [];
  for await (const event of turn) events.push(event);
  const end = await turn.ended;
  assert(end.type === "turn_complete", end.type === "turn_error" ? `The turn failed: ${end.message}` : "The turn was stopped.");
  return { end, events };
}

/** Whether one of the requests to the model contains a text. */
export function wasSent({ requests }: { readonly requests: readonly ModelRequest[] }, text: string): boolean {
  return requests.some(({ body }) => body.includes(text));
}
