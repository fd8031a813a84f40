import type { DurableEventBody } from "../../../../generated/gateway/serializers.ts";
import type { AgentSettings, ContextSize, DurableEvent, PlanUpdated } from "../../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import type { Appended } from "../../log/session-log.ts";

/** Type of an event that reports settings, commands, the size of the context or a plan. */
type SettingsEventType = "settings.updated" | "commands.updated" | "usage.updated" | "plan.updated";

export interface LastSettingsOptions extends Pick<ModuleContext, "storage" | "logger"> {
  readonly sessionId: string;
  /** Whether the session was created with an empty log, so that there is nothing to read. */
  readonly isNew: boolean;
}

/** Events after which the agent has neither its context nor its plan. */
const CONTEXT_RESETS: readonly DurableEvent["type"][] = ["session_rewound", "conversation.started"];

const NONE: AgentSettings = { modes: null, options: [], commands: [] };

function settingsIn({ modes, options, account }: Omit<AgentSettings, "commands">): Omit<AgentSettings, "commands"> {
  return { modes, options, ...(account === undefined ? {} : { account }) };
}

/** The settings, commands, size of the context and plan that the agent of a session reported last, also before the session was loaded. */
export class LastSettings {
  readonly #options: LastSettingsOptions;
  #current: AgentSettings = NONE;
  #context: ContextSize | undefined;
  #plan: PlanUpdated | undefined;
  readonly #unknown: Set<SettingsEventType>;
  #isLogged = false;
  #reading: Promise<void> | undefined;

  constructor(options: LastSettingsOptions) {
    this.#options = options;
    this.#unknown = new Set(options.isNew ? [] : ["settings.updated", "commands.updated", "usage.updated", "plan.updated"]);
  }

  get current(): AgentSettings {
    return this.#current;
  }

  /** Undefined if the agent has reported none since the last rewind or new conversation. */
  get context(): ContextSize | undefined {
    return this.#context;
  }

  /** Undefined if the agent has made none since the last rewind or new conversation. */
  get plan(): PlanUpdated | undefined {
    return this.#plan;
  }

  /** False if the log is known to contain no settings. */
  get mayBeLogged(): boolean {
    return this.#isLogged || this.#unknown.has("settings.updated");
  }

  /**
   * Reads what the log contains and no later event has replaced. Call it before `current` is sent to a client. If the log cannot be read,
   * the settings stay unknown, and the next call tries again.
   */
  load(): Promise<void> {
    if (this.#unknown.size === 0) return Promise.resolve();
    this.#reading ??= this.#load()
      .catch((error: unknown) => this.#options.logger.warn({ error }, "reading the last settings of an agent failed"))
      .finally(() => {
        this.#reading = undefined;
      });
    return this.#reading;
  }

  /** Applies an event of the log. Ignores those of other types. */
  apply(event: DurableEventBody, { sessionId, seq, ts }: Appended): void {
    const isReset = CONTEXT_RESETS.includes(event.type);
    if (event.type === "plan.updated" || isReset) {
      this.#plan = event.type === "plan.updated" ? { ...event, sessionId, seq, ts } : undefined;
      this.#unknown.delete("plan.updated");
    }
    if (event.type === "usage.updated" || isReset) {
      this.#context = event.type === "usage.updated" ? event.context : undefined;
      this.#unknown.delete("usage.updated");
      return;
    }
    if (event.type === "settings.updated") this.#current = { ...settingsIn(event), commands: this.#current.commands };
    else if (event.type === "commands.updated") this.#current = { ...this.#current, commands: event.commands };
    else return;
    this.#isLogged ||= event.type === "settings.updated";
    this.#unknown.delete(event.type);
  }

  async #load(): Promise<void> {
    for (const type of [...this.#unknown]) {
      const event = await this.#read(type);
      // The agent may have reported newer ones in the meantime.
      if (!this.#unknown.delete(type) || event?.type !== type) continue;
      this.apply(event, event);
    }
  }

  /** Reads the latest event of a type from the log; undefined if there is none. A later reset replaces a usage or a plan. */
  async #read(type: SettingsEventType): Promise<DurableEvent | undefined> {
    const { storage, sessionId } = this.#options;
    const [row] = await storage.query<{ json: string }>(
      { kind: "session", sessionId },
      "SELECT json FROM events WHERE type IN (?, ?, ?) ORDER BY seq DESC LIMIT 1",
      [type, ...(type === "usage.updated" || type === "plan.updated" ? CONTEXT_RESETS : [type, type])],
    );
    return row === undefined ? undefined : (JSON.parse(row.json) as DurableEvent);
  }
}
