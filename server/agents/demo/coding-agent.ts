import type { ToolContent, ToolKind } from "../../../generated/gateway/types.ts";
import { truncate } from "../../core/security/error-message.ts";
import { listFolder, readWorkspaceFile, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { minimalEnvironment } from "../process/process-environment.ts";
import type { AgentContext, AgentRuntime } from "../runtime/agent-runtime.ts";
import type { AgentSettings } from "../runtime/agent-settings.ts";
import { Terminals, terminalSink } from "../terminals/terminals.ts";
import { COMMANDS, type DemoOptions, demoOptions, SETTINGS } from "./coding-agent-settings.ts";
import { scripted } from "./demo-instance.ts";
import type { ScriptedTurn } from "./scripted-turn.ts";

const FILE = "hello.mjs";
const DEFAULT_NAME = "world";
const NAME_LENGTH = 60;
const LISTED_FILES = 200;
/** Maximum length of quotes from the user's texts, in code points. */
const QUOTE_LENGTH = 200;

const PLAN = ["Look at the workspace", `Write ${FILE}`, `Run ${FILE}`, "Greet whom you like"];

/**
 * Demo agent that performs a complete turn: looks at the workspace, writes a small program, asks for permission to run it,
 * asks for a name to greet, and changes the program accordingly. Deterministic, except for the user's answers and settings.
 */
export const codingAgent: AgentRuntime = scripted({
  settings: SETTINGS,
  commands: COMMANDS,
  async play(turn, context, settings) {
    const codingTurn = new CodingTurn(turn, context, settings);
    await codingTurn.play();
  },
  guide(turn, content) {
    turn.guidance.push(content);
    turn.output.text(`\n\n(Understood: ${truncate(content, QUOTE_LENGTH)})\n\n`);
  },
});

/** A turn of the coding agent. */
class CodingTurn {
  readonly #turn: ScriptedTurn;
  readonly #workspace: string;
  readonly #sandbox: AgentContext["sandbox"];
  readonly #tools: DemoTools;
  readonly #options: DemoOptions;

  constructor(turn: ScriptedTurn, { workspace, sandbox }: AgentContext, settings: AgentSettings) {
    this.#turn = turn;
    this.#options = demoOptions(turn.input.text, settings, NAME_LENGTH);
    this.#workspace = workspace;
    this.#sandbox = sandbox;
    this.#tools = new DemoTools(turn);
  }

  async play(): Promise<void> {
    const turn = this.#turn;
    await turn.think(`The task: "${truncate(turn.input.text, QUOTE_LENGTH)}". A small program shows every step, so that is what I write.`);
    await turn.think(
      this.#options.asks ? " First I look at what is there, and before I run anything I ask." : " First I look at what is there.",
    );
    this.#plan(0);
    if (this.#options.plansOnly) {
      await turn.say(`This is what I would do: ${PLAN.join("; ")}.`);
      this.#usage(1);
      return;
    }
    const name = this.#options.name ?? DEFAULT_NAME;
    await turn.say(`I write a small program for you. First I look at what is in the workspace.\n\n`);
    const before = await this.#look();
    this.#plan(1);
    await this.#write(before, this.#program(name));
    this.#usage(1);
    this.#plan(2);
    await turn.say(`\`${FILE}\` is written.${this.#options.asks ? " Shall I run it?" : ""}\n\n`);
    const printed = await this.#run();
    await turn.say(printed === null ? "Then I do not run it.\n\n" : `It printed: ${printed.trim()}\n\n`);
    this.#plan(3);
    const greeted = this.#options.name === null && this.#options.asks ? await this.#ask() : name;
    if (greeted !== name) await this.#write(this.#program(name), this.#program(greeted));
    this.#plan(PLAN.length);
    this.#usage(2);
    await turn.say(`Done: \`${FILE}\` greets ${greeted}. Run it with \`node ${FILE}\`.`);
    if (turn.guidance.length > 0) await turn.say(` I kept in mind what you said: ${truncate(turn.guidance.join("; "), QUOTE_LENGTH)}`);
  }

  /** Lists the workspace. Returns the program of an earlier turn, or null if there is none. */
  async #look(): Promise<string | null> {
    const entries = await this.#tools.use({ toolName: "list_files", title: "List the workspace", kind: "read" }, { path: "" }, async () => {
      const found = await listFolder(this.#workspace, "", 1, LISTED_FILES);
      return { output: found.map(({ path, type, size }) => ({ path, type, size })) };
    });
    if (!entries.some(({ path, type }) => path === FILE && type === "file")) return null;
    return this.#tools.use({ toolName: "read_file", title: `Read ${FILE}`, kind: "read" }, { path: FILE }, async () => {
      const { content, encoding } = await readWorkspaceFile(this.#workspace, FILE);
      return encoding === "utf8" ? { output: content, content: [{ type: "text", text: content }] } : { output: null };
    });
  }

  async #write(oldText: string | null, newText: string): Promise<void> {
    const toolName = oldText === null ? "write_file" : "edit_file";
    await this.#tools.use({ toolName, title: `Write ${FILE}`, kind: "edit" }, { path: FILE, content: newText }, async () => {
      await writeWorkspaceFile(this.#workspace, FILE, newText);
      await this.#turn.output.wroteFile(FILE);
      return { output: `${newText.length} characters written`, content: [{ type: "diff", path: FILE, oldText, newText }] };
    });
  }

  #program(name: string): string {
    const comment = this.#options.hasComment ? "// Written by the demo coding agent.\n" : "";
    return `${comment}const name = ${JSON.stringify(name)};\nconsole.log(\`${this.#options.greeting}, \${name}!\`);\n`;
  }

  /** Runs the program, after asking for permission if the mode requires it. Returns its output, or null if it was not run. */
  async #run(): Promise<string | null> {
    const turn = this.#turn;
    const title = `Run node ${FILE}`;
    return this.#tools.use({ toolName: "run_command", title, kind: "execute" }, { command: "node", args: [FILE] }, async (toolCallId) => {
      if (!this.#options.asks) return this.#execute(toolCallId);
      const answer = await turn.until(
        turn.output.requestPermission({
          toolCallId,
          title,
          options: [
            { optionId: "allow", name: "Run it", kind: "allow_once" },
            { optionId: "reject", name: "Do not run it", kind: "reject_once" },
          ],
        }),
      );
      if (answer.optionId !== "allow") return { output: null, failure: "Nobody allowed it." };
      return this.#execute(toolCallId);
    });
  }

  async #execute(toolCallId: string): Promise<{ output: string; content: ToolContent[] }> {
    const turn = this.#turn;
    const terminals = new Terminals(this.#sandbox);
    terminals.output = terminalSink(turn.output, toolCallId);
    try {
      const terminalId = await terminals.create({
        command: process.execPath,
        args: [FILE],
        cwd: this.#workspace,
        env: minimalEnvironment(process.env),
        shell: false,
      });
      const terminal = terminals.get(terminalId);
      if (terminal !== undefined) await turn.until(terminal.completed);
      return { output: terminal?.output().text ?? "", content: [{ type: "terminal", terminalId }] };
    } finally {
      await terminals.killAll();
      await this.#sandbox.close();
    }
  }

  async #ask(): Promise<string> {
    const { answers } = await this.#turn.until(
      this.#turn.output.ask({
        question: "Whom should the program greet?",
        fields: {
          type: "object",
          properties: { name: { type: "string", title: "Name", default: DEFAULT_NAME, minLength: 1, maxLength: NAME_LENGTH } },
          required: ["name"],
        },
      }),
    );
    const name = answers?.["name"];
    return typeof name === "string" && name.trim() !== "" ? truncate(name.trim(), NAME_LENGTH) : DEFAULT_NAME;
  }

  /** Reports the plan, with the first `done` steps completed. */
  #plan(done: number): void {
    this.#turn.output.emit({
      type: "plan.updated",
      entries: PLAN.map((content, index) => ({
        content,
        priority: index < 2 ? "high" : "medium",
        status: index < done ? "completed" : index === done ? "in_progress" : "pending",
      })),
    });
  }

  #usage(calls: number): void {
    const prompt = Math.ceil(this.#turn.input.text.length / 4);
    this.#turn.output.emit({ type: "usage.updated", inputTokens: calls * (200 + prompt), outputTokens: calls * 120 });
  }
}

/** Description of a tool call for users. */
interface ToolUse {
  readonly toolName: string;
  readonly title: string;
  readonly kind: ToolKind;
}

/** Result of a tool call. */
interface ToolOutcome<T> {
  readonly output: T;
  readonly content?: ToolContent[];
  /** Error message if the tool call has failed. */
  readonly failure?: string;
}

/** Runs tools and reports their events: a start, a call and an end for each. */
class DemoTools {
  readonly #turn: ScriptedTurn;
  #uses = 0;

  constructor(turn: ScriptedTurn) {
    this.#turn = turn;
  }

  /**
   * Runs a tool and returns its output. If the turn is cancelled, the tool call fails.
   *
   * @throws TurnCancelled
   */
  async use<T>(use: ToolUse, input: unknown, run: (toolCallId: string) => Promise<ToolOutcome<T>>): Promise<T> {
    this.#turn.check();
    const { output: turnOutput, cancelled } = this.#turn;
    const { toolName } = use;
    const toolCallId = `call-${++this.#uses}`;
    turnOutput.emit({ type: "tool_call_start", toolCallId, ...use });
    turnOutput.emit({ type: "tool_call", toolCallId, toolName, input });
    const fail = (message: string) => turnOutput.emit({ type: "tool_error", toolCallId, message });
    const stop = () => fail("The turn was stopped.");
    cancelled.addEventListener("abort", stop, { once: true });
    const startedAt = performance.now();
    try {
      const { output, content, failure } = await run(toolCallId);
      this.#turn.check();
      const durationMs = Math.round(performance.now() - startedAt);
      if (failure !== undefined) fail(failure);
      else turnOutput.emit({ type: "tool_result", toolCallId, output, durationMs, ...(content === undefined ? {} : { content }) });
      return output;
    } catch (error) {
      if (!cancelled.aborted) fail("The tool could not be used.");
      throw error;
    } finally {
      cancelled.removeEventListener("abort", stop);
    }
  }
}
