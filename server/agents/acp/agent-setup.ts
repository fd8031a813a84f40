import { methods } from "@agentclientprotocol/sdk";
import type { SessionModes, SessionOption } from "../../../generated/gateway/types.ts";
import { isRecord } from "../../core/util/is-record.ts";
import type { AgentContext } from "../runtime/agent-runtime.ts";
import type { Fields } from "./json-fields.ts";
import { commandsOf, modesOf, optionsOf } from "./settings-mapper.ts";

const { session } = methods.agent;

/** Tracks an agent's settings and commands from its updates and responses, and reports every change. */
export class AgentSetup {
  readonly #context: Pick<AgentContext, "settingsChanged" | "commandsChanged">;
  #modes: SessionModes | null = null;
  #options: readonly SessionOption[] = [];

  constructor(context: Pick<AgentContext, "settingsChanged" | "commandsChanged">) {
    this.#context = context;
  }

  /** Handles the `update` of a `session/update`. Returns false if it does not concern settings or commands. */
  update(update: unknown): boolean {
    if (!isRecord(update)) return false;
    switch (update["sessionUpdate"]) {
      case "available_commands_update":
        if (Array.isArray(update["availableCommands"])) this.#context.commandsChanged(commandsOf(update["availableCommands"]));
        return true;
      case "current_mode_update":
        this.#enter(update["currentModeId"]);
        return true;
      case "config_option_update":
        this.#replaceOptions(update["configOptions"]);
        return true;
      default:
        return false;
    }
  }

  /** Handles the result of a request. Must be called before later messages of the agent are handled. */
  answered({ method, params }: { method: string; params: unknown }, result: unknown): void {
    const answer: Fields = isRecord(result) ? result : {};
    switch (method) {
      case session.new:
      case session.load:
      case session.resume:
        if (isRecord(answer["modes"])) this.#modes = modesOf(answer["modes"]);
        if (Array.isArray(answer["configOptions"])) this.#options = optionsOf(answer["configOptions"]);
        // Report the settings even if there are none, because a former process may have reported some.
        this.#report();
        break;
      case session.setMode:
        if (isRecord(params)) this.#enter(params["modeId"]);
        break;
      case session.setConfigOption:
        this.#replaceOptions(answer["configOptions"]);
        break;
    }
  }

  #enter(modeId: unknown): void {
    if (this.#modes === null || typeof modeId !== "string") return;
    if (!this.#modes.available.some((mode) => mode.modeId === modeId)) return;
    this.#modes = { ...this.#modes, currentModeId: modeId };
    this.#report();
  }

  #replaceOptions(list: unknown): void {
    if (!Array.isArray(list)) return;
    this.#options = optionsOf(list);
    this.#report();
  }

  #report(): void {
    this.#context.settingsChanged({ modes: this.#modes, options: this.#options });
  }
}
