import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { type ClientCapabilities, client, type InitializeResponse, methods, RequestError } from "@agentclientprotocol/sdk";
import type { AcpAgent, AgentSignInMethod } from "../../../../generated/gateway/types.ts";
import { untilAborted } from "../../../../packages/async/timeout.ts";
import { truncate } from "../../../core/security/error-message.ts";
import { fieldsOf, objectsIn, textField } from "../../../core/util/objects.ts";
import { type KnownAgent, knownAgentNamed, knownAgentOf } from "../../known-agents.ts";
import { AgentError } from "../../runtime/agent-runtime.ts";
import type { SignInContext } from "../../runtime/sign-in-context.ts";
import { agentErrorOf } from "../agent-failure.ts";
import { initialize } from "../session/handshake.ts";
import { SignInProgram } from "./sign-in-program.ts";

const CAPABILITIES: ClientCapabilities = { auth: { terminal: true }, elicitation: { url: {} } };
/** Maximum length of an agent's instructions, in code points. */
const MAX_MESSAGE_LENGTH = 2000;

interface Method extends AgentSignInMethod {
  /** Arguments and variables with which the program signs in by itself; null if it signs in on `authenticate`. */
  readonly terminal: { readonly args: readonly string[]; readonly env: Readonly<Record<string, string>> } | null;
}

/**
 * Signs an agent's program in. Reports the link that it sends as a URL elicitation or prints, and passes codes to its standard input.
 *
 * @throws AgentError
 */
export async function signIn(entry: AcpAgent, context: SignInContext): Promise<void> {
  const { env = {}, files = {} } = knownAgentOf(entry)?.signIn ?? {};
  for (const [name, content] of Object.entries(files)) {
    const path = join(context.workspace, name);
    await mkdir(dirname(path), { recursive: true });
    await writeFile(path, content);
  }
  const { terminal } = await runProgram(await SignInProgram.start(entry, env, context), context, async (program) => {
    const exit = program.exited.then((status) => Promise.reject(program.failure(status)));
    return Promise.race([authenticate(entry, program, context), exit]);
  });
  if (terminal === null) return;
  const command = { ...entry, args: [...(entry.args ?? []), ...terminal.args] };
  await runProgram(await SignInProgram.start(command, { ...env, ...terminal.env }, context), context, async (program) => {
    program.showsText = true;
    const status = await program.exited;
    if (status.exitCode !== 0) throw program.failure(status);
  });
}

/** Ends a program after its work, or when the sign-in is cancelled. */
async function runProgram<T>(program: SignInProgram, { signal }: SignInContext, work: (program: SignInProgram) => Promise<T>): Promise<T> {
  try {
    return await untilAborted(work(program), signal);
  } finally {
    await program.end();
  }
}

/** Chooses a method, and signs in with it unless it needs another run of the program. */
async function authenticate(entry: AcpAgent, program: SignInProgram, context: SignInContext): Promise<Method> {
  const { agent } = client({ name: "diminuendo" })
    .onRequest(methods.client.elicitation.create, ({ params }) => {
      const url = "url" in params ? URL.parse(String(params.url)) : null;
      if (url === null || !["https:", "http:"].includes(url.protocol)) return { action: "decline" };
      program.showsText = false;
      context.report({ url: url.href, message: truncate(params.message, MAX_MESSAGE_LENGTH), needsCode: false });
      return { action: "accept" };
    })
    .connect(program.stream);
  try {
    const initialized = await initialize(agent, CAPABILITIES);
    const name = textField(initialized.agentInfo, "name");
    const method = choose(signInMethods(initialized, knownAgentOf(entry) ?? knownAgentNamed(name ?? "")), context);
    if (method.terminal !== null) return method;
    program.showsText = true;
    await agent.request(methods.agent.authenticate, { methodId: method.methodId });
    return method;
  } catch (error) {
    throw error instanceof RequestError ? program.failure(`did not sign in: ${agentErrorOf(error, "AGENT_UNAVAILABLE").message}`) : error;
  }
}

function signInMethods({ authMethods }: InitializeResponse, known: KnownAgent | undefined): Method[] {
  return objectsIn(authMethods).flatMap((method) => {
    const methodId = textField(method, "id");
    if (methodId === undefined || known?.signIn?.methods.includes(methodId) === false) return [];
    const { type, args, env } = method;
    const variables = Object.entries(fieldsOf(env)).map(([name, value]) => [name, String(value)]);
    const terminal = type === "terminal" ? { args: Array.isArray(args) ? args.map(String) : [], env: Object.fromEntries(variables) } : null;
    return [{ methodId, name: textField(method, "name")?.trim() ?? methodId, terminal }];
  });
}

function choose(offered: readonly Method[], { methodId: wanted, report }: SignInContext): Method {
  report({ methods: offered.map(({ methodId, name }) => ({ methodId, name })) });
  const method = offered.find(({ methodId }) => wanted === undefined || methodId === wanted);
  if (method === undefined) {
    const message =
      offered.length === 0
        ? "The agent has no sign-in by a link or a device code. Give it a key, or sign in with its own program."
        : `The agent has no such method. It offers ${offered.map(({ methodId }) => methodId).join(", ")}.`;
    throw new AgentError({ code: "AGENT_UNAVAILABLE", message });
  }
  report({ methodId: method.methodId });
  return method;
}
