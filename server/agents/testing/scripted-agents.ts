import { writeFile } from "node:fs/promises";
import { untilAborted } from "../../../packages/async/timeout.ts";
import { AgentCatalogue } from "../catalogue.ts";
import type { DrivenAgent } from "../driven-agent.ts";
import {
  type AgentContext,
  AgentError,
  type AgentInstance,
  type AgentRuntime,
  type TurnInput,
  type TurnOutput,
} from "../runtime/agent-runtime.ts";
import type { AgentSettings } from "../runtime/agent-settings.ts";
import type { SignInContext } from "../runtime/sign-in-context.ts";
import type { TurnFailure, TurnOutcome } from "../runtime/turn-outcome.ts";

/** A turn controlled by a test. */
export interface ScriptedTurn {
  input: TurnInput;
  output: TurnOutput;
  /** Completes the turn. */
  complete(): void;
  /** Completes the turn, with a short answer if the test has written none. A turn without any output counts as failed. */
  succeed(): void;
  /** Ends the turn in another way. */
  end(outcome: TurnOutcome): void;
  /** Resolves when the turn is cancelled. */
  cancelled: Promise<void>;
  /** Resolves with the first guidance. */
  steered: Promise<string>;
  /** Resolves when the agent is killed. */
  killed: Promise<void>;
}

/** Waits for a code, and accepts any. */
async function signIn({ report, readCodes, signal, environment }: SignInContext): Promise<void> {
  report({ url: "https://example.com/sign-in", needsCode: true });
  await untilAborted(new Promise(readCodes), signal);
  await writeFile(`${environment["HOME"]}/token`, "scripted-token");
}

/** Provides the agent type `scripted`, whose agents are controlled by a test. */
export class ScriptedAgents {
  readonly catalogue: AgentCatalogue;
  /** Number of agents started. */
  started = 0;
  readonly #turns: ((options: { ignoresCancel: boolean }) => ScriptedTurn)[] = [];
  readonly #waiting: ((turn: (options: { ignoresCancel: boolean }) => ScriptedTurn) => void)[] = [];
  /** Context of the agent that was started last. */
  context: AgentContext | undefined;
  /** Handles changes of settings. By default, a new mode is reported immediately. */
  onSet: (context: AgentContext, setting: string, value: string | boolean) => Promise<void> = async (context, setting, value) => {
    if (setting === "mode") context.settingsChanged(scriptedSettings(String(value)));
  };
  /** Settings that an agent reports when it starts. */
  firstSettings: AgentSettings | undefined;
  #newest: ScriptedInstance | undefined;
  #failsToStart = false;
  #gate: Promise<void> = Promise.resolve();
  readonly #begun = Promise.withResolvers<void>();

  /** @param credentials names of the credentials that the agents need */
  constructor(credentials: string[] = []) {
    this.catalogue = new ScriptedCatalogue({ start: (context) => this.#start(context), signIn }, credentials);
  }

  /** Delays the start of agents until the returned function is called. */
  holdStarts(): () => void {
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#gate = promise;
    return resolve;
  }

  /** Resolves when the first agent is being started. */
  starting(): Promise<void> {
    return this.#begun.promise;
  }

  /** Returns the next turn of an agent. */
  async next(options: { ignoresCancel?: boolean } = {}): Promise<ScriptedTurn> {
    const turn =
      this.#turns.shift() ??
      (await new Promise<(options: { ignoresCancel: boolean }) => ScriptedTurn>((resolve) => this.#waiting.push(resolve)));
    return turn({ ignoresCancel: options.ignoresCancel ?? false });
  }

  /** Makes the agent that was started last begin to work without a prompt. */
  becomeActive(): void {
    if (this.#newest !== undefined) this.#newest.isActive = true;
    this.context?.activityStarted();
  }

  /** Completes a turn of the agent that was started last, with a command that is pending in the background. */
  leaveWork(turn: ScriptedTurn): void {
    this.context?.backgroundChanged?.([{ kind: "command", title: "npm test", startedAt: 1 }]);
    turn.succeed();
  }

  /** Ends that command, and returns the turn in which the agent continues. Call it once the former turn has ended. */
  resumeWork(): Promise<ScriptedTurn> {
    this.context?.backgroundChanged?.([]);
    this.becomeActive();
    return this.next();
  }

  /** Crashes the agent that was started last. */
  crash(): void {
    this.#newest?.end({ code: "AGENT_FAILED", message: "The agent crashed." });
  }

  /** Ends the agent that was started last without an error. */
  leave(): void {
    this.#newest?.end(null);
  }

  /** Makes the next start fail. */
  failNextStart(): void {
    this.#failsToStart = true;
  }

  async #start(context: AgentContext): Promise<AgentInstance> {
    this.context = context;
    this.#begun.resolve();
    await this.#gate;
    if (this.#failsToStart) {
      this.#failsToStart = false;
      throw new AgentError({ code: "AGENT_UNAVAILABLE", message: "The agent is not there." });
    }
    this.started++;
    if (this.firstSettings !== undefined) context.settingsChanged(this.firstSettings);
    const onTurn = (turn: (options: { ignoresCancel: boolean }) => ScriptedTurn) => {
      const waiting = this.#waiting.shift();
      if (waiting === undefined) this.#turns.push(turn);
      else waiting(turn);
    };
    this.#newest = new ScriptedInstance(onTurn, (setting, value) => this.onSet(context, setting, value));
    return this.#newest;
  }
}

/** Settings with the modes `ask`, `auto` and `plan`, and one option of each kind. */
export function scriptedSettings(currentModeId = "ask", loud = false): AgentSettings {
  return {
    modes: { currentModeId, available: ["ask", "auto", "plan"].map((modeId) => ({ modeId, name: modeId })) },
    options: [
      {
        optionId: "model",
        name: "Model",
        kind: "select",
        value: "small",
        choices: ["small", "large"].map((value) => ({ value, name: value })),
      },
      { optionId: "loud", name: "Loud", kind: "boolean", value: loud },
    ],
  };
}

/** Catalogue with an agent type that cannot be configured in a file. */
class ScriptedCatalogue extends AgentCatalogue {
  readonly #runtime: AgentRuntime;

  constructor(runtime: AgentRuntime, credentials: string[]) {
    super({ scripted: { runtime: "demo", script: "echo", credentials } });
    this.#runtime = runtime;
  }

  override mcpRejection(...[agentType, transport]: Parameters<AgentCatalogue["mcpRejection"]>): string | null {
    return agentType === "scripted" ? null : super.mcpRejection(agentType, transport);
  }

  override runsCommands(agentType: string): boolean {
    return agentType === "scripted" || super.runsCommands(agentType);
  }

  override driven(agentType: string): DrivenAgent {
    const driven = super.driven(agentType);
    return agentType === "scripted" ? { ...driven, runtime: this.#runtime } : driven;
  }
}

class ScriptedInstance implements AgentInstance {
  isActive = false;
  readonly exited: Promise<TurnFailure | null>;
  readonly end: (failure: TurnFailure | null) => void;
  readonly #onTurn: (turn: (options: { ignoresCancel: boolean }) => ScriptedTurn) => void;
  readonly #onSet: (setting: string, value: string | boolean) => Promise<void>;
  readonly #killed = Promise.withResolvers<void>();
  #cancel: () => void = () => undefined;
  #steer: (content: string) => void = () => undefined;

  constructor(
    onTurn: (turn: (options: { ignoresCancel: boolean }) => ScriptedTurn) => void,
    onSet: (setting: string, value: string | boolean) => Promise<void>,
  ) {
    this.#onTurn = onTurn;
    this.#onSet = onSet;
    const { promise, resolve } = Promise.withResolvers<TurnFailure | null>();
    this.exited = promise;
    this.end = resolve;
  }

  prompt(input: TurnInput, output: TurnOutput): Promise<TurnOutcome> {
    return new Promise((resolve) => {
      const cancelled = Promise.withResolvers<void>();
      const steered = Promise.withResolvers<string>();
      const write = output.text.bind(output);
      let hasText = false;
      output.text = (text, detail) => {
        hasText ||= text !== "";
        write(text, detail);
      };
      this.#steer = steered.resolve;
      this.#cancel = cancelled.resolve;
      this.#onTurn(({ ignoresCancel }) => {
        if (!ignoresCancel) void cancelled.promise.then(() => resolve({ kind: "cancelled" }));
        return {
          input,
          output,
          complete: () => resolve({ kind: "complete", stopReason: "end_turn" }),
          succeed: () => {
            if (!hasText) write("Done.");
            resolve({ kind: "complete", stopReason: "end_turn" });
          },
          end: resolve,
          cancelled: cancelled.promise,
          steered: steered.promise,
          killed: this.#killed.promise,
        };
      });
    });
  }

  async listen(output: TurnOutput): Promise<TurnOutcome> {
    if (!this.isActive) return { kind: "complete", stopReason: "end_turn" };
    this.isActive = false;
    return this.prompt({ text: "", attachments: [] }, output);
  }

  cancel(): void {
    this.#cancel();
  }

  steer(content: string): boolean {
    this.#steer(content);
    return true;
  }

  setMode(modeId: string): Promise<void> {
    return this.#onSet("mode", modeId);
  }

  setOption(optionId: string, value: string | boolean): Promise<void> {
    return this.#onSet(optionId, value);
  }

  async close(): Promise<void> {
    this.end(null);
  }

  async kill(): Promise<void> {
    this.#killed.resolve();
    this.end(null);
  }
}
