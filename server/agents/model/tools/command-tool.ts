import { setTimeout as delay } from "node:timers/promises";
import { z } from "zod";
import { shellQuoted } from "../../../../packages/strings/shell-words.ts";
import { withoutMiddle } from "../../../../packages/strings/without-middle.ts";
import { withoutEscapes } from "../../../core/util/text.ts";
import { relativeToWorkspace } from "../../../files/workspace/workspace-path.ts";
import { HostedTerminals } from "../../acp/requests/hosted-terminals.ts";
import { type TerminalHandler, TerminalRequests } from "../../acp/requests/terminal-requests.ts";
import { type ToolSettings, withSessionTools } from "../../home/session-tools.ts";
import type { Environment } from "../../process/process-environment.ts";
import type { AgentContext } from "../../runtime/agent-runtime.ts";
import { Terminals, terminalSink } from "../../terminals/terminals.ts";
import { textSuffix, withNote } from "./result-text.ts";
import { describeTool, parseInput, type Tool, type ToolAction, ToolFailure, type ToolOutcome, type ToolRun } from "./tool.ts";

const DEFAULT_SECONDS = 120;
const MAX_SECONDS = 3600;
/** Interval in ms at which a silent command counts as activity of the agent. Its own time limit ends it. */
const ACTIVITY_MS = 30_000;
/** Maximum time in ms to wait for a client to release a terminal. */
const RELEASE_MS = 5_000;
const TITLE_LENGTH = 200;

const CommandInput = z.object({
  command: z.string().trim().min(1).max(100_000).describe("Command line for the shell."),
  folder: z.string().max(4096).optional().describe("Folder to run it in, relative to the workspace. Default: the workspace."),
  timeout: z.int().min(1).max(MAX_SECONDS).optional().describe(`Time limit in seconds. Default: ${DEFAULT_SECONDS}.`),
});

const BackgroundInput = CommandInput.extend({
  background: z.boolean().optional().describe("Keep it running in a terminal that the user sees, as for a server. It gets no credentials."),
});

export interface CommandToolOptions extends Pick<AgentContext, "startInBackground"> {
  readonly sandbox: AgentContext["sandbox"];
  /** Absolute path of the workspace. */
  readonly root: string;
  readonly host: AgentContext["host"];
  /** Variables of every command. */
  readonly environment: Environment;
  readonly launchSettings?: ToolSettings;
  readonly warn: AgentContext["warn"];
}

/** Returns the tool that runs commands in a workspace, or in the terminal of the editor that started the turn. */
export function commandTool(options: CommandToolOptions): Tool {
  return {
    description: describeTool(
      "run_command",
      "Runs a command in the workspace and returns its output. It gets no input. Processes that it leaves in the background are ended.",
      options.startInBackground === undefined ? CommandInput : BackgroundInput,
    ),
    kind: "execute",
    title: "Run a command",
    async prepare(input, run): Promise<ToolAction> {
      const { command, folder = "", timeout = DEFAULT_SECONDS, background = false } = parseInput(BackgroundInput, input);
      const subject = `${background ? "background" : "run"}\0${folder}\0${command}`;
      return {
        title: command.length > TITLE_LENGTH ? `${command.slice(0, TITLE_LENGTH)}…` : command,
        permission: { group: "commands", subject, sessionLabel: "Allow this command in this session" },
        run: () => (background ? startInBackground : execute)({ command, folder, timeout }, options, run),
      };
    },
  };
}

interface CommandRequest {
  readonly command: string;
  readonly folder: string;
  /** In seconds. */
  readonly timeout: number;
}

async function execute({ command, folder, timeout }: CommandRequest, options: CommandToolOptions, run: ToolRun): Promise<ToolOutcome> {
  const { root } = options;
  const { terminals, create, close } = await openTerminals(options, run);
  const activity = setInterval(() => run.output.text(""), ACTIVITY_MS);
  try {
    const { terminalId } = await create({ command, cwd: folder === "" ? root : folder });
    // People see the output while the command runs.
    run.output.emit({ type: "tool_call_update", toolCallId: run.toolCallId, content: [{ type: "terminal", terminalId }] });
    const end = await waitForEnd(terminals, terminalId, timeout, run.signal);
    const { output, truncated } = await terminals.output(terminalId);
    return { text: describeOutput(output, truncated, end, run.resultUnits), content: [{ type: "terminal", terminalId }] };
  } finally {
    clearInterval(activity);
    await close();
  }
}

async function startInBackground({ command, folder }: CommandRequest, options: CommandToolOptions, run: ToolRun): Promise<ToolOutcome> {
  if (options.startInBackground === undefined || options.host()?.terminals) {
    throw new ToolFailure("Commands cannot run in the background here. Ask the user to start it.");
  }
  const line = folder === "" ? command : `cd ${shellQuoted(`./${relativeToWorkspace(options.root, folder)}`)} || exit; ${command}`;
  const { output, exitCode } = await options.startInBackground(line);
  if (exitCode !== undefined)
    return { text: describeOutput(output, false, { exitCode, signal: null, timedOutAfter: null }, run.resultUnits) };
  return { text: describeRunning(output, run.resultUnits) };
}

async function waitForEnd(terminals: TerminalHandler, terminalId: string, seconds: number, signal: AbortSignal): Promise<CommandEnd> {
  const stop = new AbortController();
  const waiting = AbortSignal.any([signal, stop.signal]);
  const exit = terminals.waitForExit(terminalId).then(({ exitCode = null, signal: by = null }) => ({ exitCode, signal: by }));
  exit.catch(() => undefined);
  const late = delay(seconds * 1000, null, { signal: waiting }).catch(() => null);
  try {
    const first = await Promise.race([exit, late]);
    if (first !== null) return { ...first, timedOutAfter: null };
    await terminals.kill(terminalId);
    if (signal.aborted) throw new ToolFailure("The turn was stopped.");
    return { ...(await exit), timedOutAfter: seconds };
  } finally {
    stop.abort();
  }
}

interface OpenTerminals {
  readonly terminals: TerminalHandler;
  readonly create: (request: { command: string; cwd: string }) => Promise<{ terminalId: string }>;
  readonly close: () => Promise<unknown>;
}

/** Opens the terminals of a call: those of the editor that started the turn, or those of the gateway. */
async function openTerminals(options: CommandToolOptions, { output, toolCallId }: ToolRun): Promise<OpenTerminals> {
  const { sandbox, root, host, environment, warn } = options;
  const sink = terminalSink(output, toolCallId);
  const hosting = host()?.terminals ?? null;
  if (hosting !== null) {
    const hosted = new HostedTerminals({ root, output: sink, warn: (message, reason) => warn(message, { reason }) });
    return {
      terminals: hosted,
      create: (request) => hosted.create(hosting, { ...request, sessionId: "" }),
      close: () => Promise.race([hosted.close(), delay(RELEASE_MS, undefined, { ref: false })]),
    };
  }
  const own = new Terminals(sandbox);
  own.output = sink;
  const requests = new TerminalRequests(root, own, await withSessionTools(environment, root, options.launchSettings ?? {}));
  return { terminals: requests, create: (request) => requests.create({ ...request, sessionId: "" }), close: () => own.killAll() };
}

/** End of a command. */
interface CommandEnd {
  readonly exitCode: number | null;
  readonly signal: string | null;
  /** Whether it was killed after its time limit, in seconds; else null. */
  readonly timedOutAfter: number | null;
}

/**
 * Returns the output of a command for a model: both ends, without colours and overwritten lines, and how the command ended.
 *
 * @param isTruncated whether the terminal has dropped the start
 * @param units maximum length of the output
 */
function describeOutput(output: string, isTruncated: boolean, end: CommandEnd, units: number): string {
  const plain = plainText(output);
  const shown = isTruncated ? `…${textSuffix(plain, units)}` : withoutMiddle(plain, units);
  return withNote(shown, [isTruncated ? "Only the end of the output is shown." : "", describeEnd(end, plain === "")].join(" ").trim());
}

/** Returns the first output of a command that continues in the background. */
export function describeRunning(output: string, units: number): string {
  return withNote(withoutMiddle(plainText(output), units), "The command continues in the background. Use kill to stop it.");
}

function plainText(output: string): string {
  return withoutEscapes(output.replaceAll("\r\n", "\n")).replace(/(?<![^\n])[^\n]*\r/g, "");
}

function describeEnd({ exitCode, signal, timedOutAfter }: CommandEnd, isSilent: boolean): string {
  if (timedOutAfter !== null) return `The command was killed because it ran longer than ${timedOutAfter} s.`;
  if (signal !== null) return `The command was ended by ${signal}.`;
  if (exitCode !== 0) return `Exit code ${exitCode ?? "unknown"}.`;
  return isSilent ? "The command succeeded without output." : "";
}
