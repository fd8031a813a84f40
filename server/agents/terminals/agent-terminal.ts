import { realpath } from "node:fs/promises";
import type { AcpAgent } from "../../../generated/gateway/types.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { SecretValues } from "../../core/security/secret-values.ts";
import { parsedRecord } from "../../core/util/json.ts";
import { fieldsAt, isRecord } from "../../core/util/objects.ts";
import { findProgram } from "../agent-problems.ts";
import { withoutNpx } from "../agent-programs.ts";
import { readHomeFile, writeHomeFile } from "../home/home-files.ts";
import { withSessionTools } from "../home/session-tools.ts";
import { isModelKey } from "../known-agents.ts";
import { type Environment, minimalEnvironment } from "../process/process-environment.ts";
import { type Command, ProcessGroup } from "../process/process-group.ts";
import type { AgentLaunchSettings } from "../runtime/agent-runtime.ts";
import { createSandbox, type SandboxOptions } from "../sandbox/create-sandbox.ts";
import { type PtyOptions, PtyProcess } from "../sandbox/runner/pty-process.ts";

/** The conversation with which the terminal interface of an agent starts. */
export interface TerminalConversation {
  readonly program: "claude" | "codex";
  /** ID of the agent's own session. Without it, the agent starts a new one. */
  readonly id?: string;
  /** Instructions and earlier messages for a new session. */
  readonly context?: string;
  /** See `PtySettings`. */
  readonly banner?: string;
}

const ARGUMENTS = { claude: claudeArguments, codex: codexArguments };
/** Length of the suffix by which Claude Code shows and remembers a key. */
const KEY_SUFFIX_LENGTH = 20;

/** Starts the terminal interface of an agent through its adapter, with the environment and the sandbox of a turn. */
export async function startAgentTerminal(
  conversation: TerminalConversation,
  options: SandboxOptions & { readonly entry: AcpAgent },
  terminal: Pick<PtyOptions, "env" | "columns" | "rows" | "onUpdate">,
): Promise<PtyProcess> {
  const { entry, launchSettings, warn } = options;
  const { command, args = [] } = withoutNpx(entry);
  const { isolation, program: [first = command, ...leading] = [] } = launchSettings;
  const cwd = await realpath(options.workspace);
  const env: Environment = {
    LANG: "C.UTF-8",
    ...minimalEnvironment(process.env, entry.passEnv),
    ...entry.env,
    ...launchSettings.environment,
  };
  // The tools of the workspace must not replace the program.
  const program = isolation?.launcher.kind === "command" ? first : await findProgram(first, env["PATH"] ?? "");
  if (program === null) throw new GatewayError("AGENT_UNAVAILABLE", "The program of the session's agent was not found.");
  // The arguments depend on the variables that the key proxy sets.
  const adapt = async (pty: Command): Promise<Command> => {
    const own = await ARGUMENTS[conversation.program](conversation, pty.env, launchSettings);
    return { ...pty, args: [...pty.args, program, ...leading, ...args, ...own] };
  };
  const secrets = new SecretValues([
    ...launchSettings.secrets,
    ...Object.entries(env).flatMap(([name, key]) => (isModelKey(name) ? [key, key.slice(-KEY_SUFFIX_LENGTH)] : [])),
  ]);
  const sandbox = createSandbox({
    ...options,
    onSecrets: (tokens) => secrets.add(tokens),
    meter: { admit: async () => () => undefined },
    extraPart: { adapt, open: async () => undefined, close: async () => undefined },
    startUnisolated: async (pty) => ProcessGroup.start(await adapt(pty)),
  });
  return PtyProcess.start({
    ...{ ...terminal, sandbox, isolation, cwd, command: undefined, banner: conversation.banner },
    env: await withSessionTools({ ...env, ...terminal.env }, cwd, launchSettings),
    warn: (message, detail) => warn(message, { detail }),
    onUpdate: (update) => terminal.onUpdate(secrets.removeFrom(update)),
    onExit: () => sandbox.close(),
  }).catch(async (error: unknown) => {
    await sandbox.close();
    throw error;
  });
}

/** Also answers the questions of a first start in a private home, where Claude Code would demand a new sign-in. */
async function claudeArguments(
  { id, context }: TerminalConversation,
  env: Environment,
  { home, sessionMeta }: AgentLaunchSettings,
): Promise<string[]> {
  if (home !== undefined) {
    const customApiKeyResponses = { approved: [env["ANTHROPIC_API_KEY"]?.slice(-KEY_SUFFIX_LENGTH) ?? ""] };
    const state = parsedRecord((await readHomeFile(home.path, ".claude.json")) ?? "");
    await writeHomeFile(home.path, ".claude.json", JSON.stringify({ ...state, hasCompletedOnboarding: true, customApiKeyResponses }));
  }
  const settings = JSON.stringify(fieldsAt(sessionMeta, "claudeCode", "options", "settings"));
  return ["--cli", `--settings=${settings}`, id === undefined ? `--append-system-prompt=${context}` : `--resume=${id}`];
}

/** Only the adapter reads `CODEX_CONFIG`, so Codex gets these settings as options. */
function codexArguments({ id, context }: TerminalConversation, env: Environment): string[] {
  const config = {
    check_for_update_on_startup: false,
    ...parsedRecord(env["CODEX_CONFIG"] ?? ""),
    ...(context && { developer_instructions: context }),
  };
  const options = Object.entries(config).map(([name, value]) => `--config=${name}=${inlineToml(value)}`);
  // A shared server would have another environment, and continue the turn after the exit.
  options.push("--no-daemon");
  return id === undefined ? ["cli", ...options] : ["cli", "resume", ...options, "--", id];
}

function inlineToml(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(inlineToml)}]`;
  if (!isRecord(value)) return JSON.stringify(value);
  return `{${Object.entries(value).map(([name, inner]) => `${JSON.stringify(name)}=${inlineToml(inner)}`)}}`;
}
