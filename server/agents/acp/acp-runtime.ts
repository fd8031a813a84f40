import { realpath, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { AcpAgent } from "../../../generated/gateway/types.ts";
import { untilAborted, waitAtMost } from "../../../packages/async/timeout.ts";
import { withoutNpx } from "../agent-programs.ts";
import { modelKeyNames, withKeyAlias } from "../entry-secrets.ts";
import { withSessionTools } from "../home/session-tools.ts";
import { knownAgentNamed, knownAgentOf } from "../known-agents.ts";
import { sessionMcpServers } from "../mcp/agent-servers.ts";
import type { McpFailure } from "../mcp/mcp-failure.ts";
import { probeServers, watchServers } from "../mcp/probe-servers.ts";
import { type Environment, minimalEnvironment } from "../process/process-environment.ts";
import { withFreshSignIn } from "../process/sandbox.ts";
import type { AgentContext, AgentCopies, AgentInstance, AgentRuntime, SingleQuestion } from "../runtime/agent-runtime.ts";
import type { SignInContext } from "../runtime/sign-in-context.ts";
import { askInstance, UNATTENDED_OUTPUT } from "../runtime/single-question.ts";
import { createSandbox } from "../sandbox/create-sandbox.ts";
import { serverFetch } from "../sandbox/network/server-fetch.ts";
import { checkHooks } from "../user-setup/check-hooks.ts";
import { AcpInstance } from "./acp-instance.ts";
import { startProgram } from "./program/run-program.ts";
import { copiesOf, readStoredSession } from "./session/agent-memory.ts";
import { KeyError } from "./session/authentication.ts";
import { removeProjectFiles, runDeleteCommand } from "./session/session-deletion.ts";
import { signIn } from "./sign-in/sign-in.ts";

/** Maximum time for which a test waits until the agent's session is deleted, in ms. */
const CHECK_END_MS = 2_000;

const TEST_PROMPT = "Answer with OK. Use no tools.";

/** Runs agents that speak version 1 of the Agent Client Protocol over standard input and output. */
export class AcpRuntime implements AgentRuntime {
  readonly #entry: AcpAgent;

  constructor(entry: AcpAgent) {
    this.#entry = withoutNpx(entry);
  }

  async start(given: AgentContext): Promise<AgentInstance> {
    // The other half of the time remains for the agent.
    const probeMs = Math.floor((this.#entry.startMs ?? LIMITS.agentStartTimeout) / 2);
    const probe = (probed: AgentContext) => probeServers(probed, serverFetch(given.launchSettings), probeMs);
    const { working, failures, unavailable } = await probe(given);
    const context = { ...given, launchSettings: { ...given.launchSettings, mcpServers: working } };
    const hadSession = await hasSession(context);
    const instance = await this.#start(context, failures).catch(async (error: unknown) => {
      // The agent exited while reopening its former session, which was therefore discarded. Start it with a new one.
      if (context.signal.aborted || !hadSession || (await hasSession(context))) throw error;
      return this.#start(context, failures);
    });
    watchServers(instance, unavailable, given, probe).catch((error: unknown) => given.warn("testing MCP servers failed", { error }));
    return instance;
  }

  /** Sends a short prompt, because agents start without a working key. */
  check(context: AgentContext): Promise<void> {
    return this.ask({ text: TEST_PROMPT, options: [], output: UNATTENDED_OUTPUT, signal: context.signal }, context);
  }

  async ask(question: SingleQuestion, context: AgentContext): Promise<void> {
    let stored: string | null = null;
    const write = async (text: string) => {
      stored = text;
    };
    const environment = { ...context.launchSettings.environment, ...knownAgentOf(this.#entry)?.checkEnv };
    const own = { ...context, launchSettings: { ...context.launchSettings, environment }, memory: { read: async () => stored, write } };
    const instance = await this.#start(own, []);
    try {
      await untilAborted(instance.preventTitle(), question.signal);
      await askInstance(instance, question);
    } finally {
      const ended = this.#endCheck(instance, own).catch((error: unknown) =>
        context.warn("deleting the session of a test failed", { error }),
      );
      await waitAtMost(ended, CHECK_END_MS);
    }
  }

  signIn(context: SignInContext): Promise<void> {
    return signIn(this.#entry, context);
  }

  async deleteCopies(copies: AgentCopies, context: AgentContext): Promise<void> {
    const known = knownAgentOf(this.#entry) ?? knownAgentNamed(copies.program ?? "");
    const environment = this.#environment(context);
    if (known?.projectFolders !== undefined) {
      await removeProjectFiles(known.projectFolders, environment, copies);
    } else if (known?.deleteCommand !== undefined) {
      for (const id of copies.ids) await runDeleteCommand(this.#entry, known.deleteCommand, id, { ...context, environment });
    } else {
      const instance = await this.#start(context, [], (started) => started.deleteCopies(copies.ids, known));
      await instance.close();
    }
  }

  /** Shuts down the agent of a single question, and deletes its session. May outlast the question and its workspace. */
  async #endCheck(instance: AcpInstance, context: AgentContext): Promise<void> {
    await instance.close();
    // A private home is removed with the workspace.
    if (context.launchSettings.home !== undefined || context.launchSettings.isolation !== undefined) return;
    const copies = { ...copiesOf(await readStoredSession(context.memory)), session: { id: context.sessionId, isDeleted: true } };
    if (copies.ids.length === 0 || instance.known?.checkEnv !== undefined) return;
    const outlasting = { ...context, workspace: tmpdir(), signal: AbortSignal.timeout(LIMITS.agentStartTimeout) };
    const sandbox = createSandbox({ ...outlasting, entry: this.#entry, report: () => undefined });
    await this.deleteCopies(copies, { ...outlasting, sandbox }).finally(() => sandbox.close());
  }

  /** Returns the environment of the agent's program. */
  #environment(context: AgentContext): Environment {
    const { env, passEnv } = this.#entry;
    const forServers = sessionMcpServers(context).length === 0 ? {} : knownAgentOf(this.#entry)?.mcpEnvironment;
    const all = { ...forServers, ...minimalEnvironment(process.env, passEnv), ...env, ...context.launchSettings.environment };
    return withKeyAlias(this.#entry, all);
  }

  /** @param use the first requests to the agent. If they fail, it is killed. */
  #start(context: AgentContext, failures: readonly McpFailure[], use = (instance: AcpInstance) => instance.open()): Promise<AcpInstance> {
    return withFreshSignIn(context.sandbox, () => this.#launch(context, failures, use));
  }

  async #launch(
    context: AgentContext,
    failures: readonly McpFailure[],
    use: (instance: AcpInstance) => Promise<void>,
  ): Promise<AcpInstance> {
    // The start may have been abandoned while it waited for a refresh.
    context.signal.throwIfAborted();
    const credentials = [...(this.#entry.credentials ?? []), ...modelKeyNames(this.#entry)];
    const given = context.launchSettings.environment;
    const withoutCredentials = Object.fromEntries(Object.entries(given).filter(([name]) => !credentials.includes(name)));
    const root = await realpath(context.workspace);
    const activated = (env: Environment) => withSessionTools(env, root, context.launchSettings);
    const environment = await activated({ ...minimalEnvironment(process.env), ...withoutCredentials });
    const env = { ...knownAgentOf(this.#entry)?.subagentLogEnvironment, ...this.#environment(context) };
    const ofAgent = await activated(env);
    const ofUser = await checkHooks(context, ofAgent);
    // The gateway cannot search an image.
    const searchPath = (context.launchSettings.isolation?.launcher.kind === "command" ? ofAgent : env)["PATH"];
    const cwd = knownAgentOf(this.#entry)?.startsOutsideWorkspace ? "/" : root;
    const group = await startProgram(this.#entry, context.sandbox, cwd, ofAgent, context.launchSettings.program, searchPath);
    // An agent whose sign-in has expired would send its first line to its provider as the code. It rejects an empty one by itself.
    if (knownAgentOf(this.#entry)?.signIn?.announcement !== undefined) group.stdin.write("\n");
    const notices = [...ofUser, ...(context.launchSettings.notices ?? [])];
    const instance = new AcpInstance({ entry: this.#entry, context, root, environment, ofAgent, group, failures, notices });
    const abandon = () => void instance.kill();
    context.signal.addEventListener("abort", abandon);
    try {
      context.signal.throwIfAborted();
      await use(instance);
      return instance;
    } catch (error) {
      const { startMs = LIMITS.agentStartTimeout } = this.#entry;
      const failure = context.signal.aborted ? instance.unready(`the timeout of ${startMs / 1000} s has expired.`) : error;
      const { failureFile } = context.launchSettings;
      const isStopped = context.signal.aborted && context.signal.reason?.name !== "TimeoutError";
      if (failureFile !== undefined && !isStopped && !(error instanceof KeyError)) {
        context.warn("starting the user's own program failed", { reason: (error as Error).message });
        await writeFile(failureFile, "").catch(() => undefined);
      }
      await instance.kill();
      throw failure;
    } finally {
      context.signal.removeEventListener("abort", abandon);
    }
  }
}

/** Whether a former process of the agent has left a session that can be reopened. */
async function hasSession({ memory }: AgentContext): Promise<boolean> {
  const stored = await readStoredSession(memory);
  return stored !== null && stored.attempts === undefined;
}
