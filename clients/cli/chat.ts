import { DiminuendoClient, type Identity, type JoinedSession } from "#sdk";
import { wrapLines } from "../../packages/strings/wrap-text.ts";
import { sessionChoice } from "../shared/sandbox-notes.ts";
import { checkUrl } from "./arguments.ts";
import { Conversation } from "./chat/conversation.ts";
import { type ChatOptions, readChatOptions } from "./chat/options.ts";
import { Terminal } from "./chat/terminal.ts";
import { isInteractive } from "./confirmation.ts";
import { UsageError } from "./errors.ts";
import { failureOf } from "./failure.ts";
import { formatHeading } from "./format/listings.ts";
import { activityReader } from "./format/session-status.ts";
import { clientsOf } from "./gateway/clients.ts";
import { connect } from "./gateway/connection.ts";
import { guardLocalGateway, withLocalGateway } from "./gateway/local-gateway.ts";
import { clientOptions } from "./gateway/logins.ts";
import { prepareNetwork } from "./gateway/proxy.ts";
import { noteMissingSandbox } from "./options/agent-settings.ts";
import { defaultAgent } from "./options/default-agent.ts";
import { readMcpConfig } from "./options/mcp-config.ts";
import { readTaskSource, withCurrentSource } from "./options/repository-options.ts";
import { styleOf } from "./output.ts";
import { findSession, latestSession } from "./session-reference.ts";

const EXIT_FAILURE = 1;
const EXIT_USAGE = 2;

// The reader of the output may have closed it.
process.stdout.on("error", () => process.exit(EXIT_FAILURE));
process.exitCode = await main();

/** Runs a conversation with an agent in the terminal. Returns the exit code. */
async function main(): Promise<number> {
  const options = await optionsOrUsage();
  if (typeof options === "number") return options;
  let client: DiminuendoClient | undefined;
  try {
    checkUrl(options.url);
    await prepareNetwork(options.url);
    await guardLocalGateway(options.url);
    client = new DiminuendoClient(clientOptions(options));
    const authenticated = new Promise<Identity>((resolve) => client?.on("authenticated", ({ identity }) => resolve(identity)));
    await connect(client, options.url);
    const identity = await authenticated;
    const session = await enter(client, options);
    const {
      session: { agentType },
      settings,
    } = session.snapshot;
    await noteMissingSandbox(clientsOf(options).rest, [sessionChoice(agentType, settings, options.settings)]);
    return (await talk(client, session, identity, options)) ? 0 : EXIT_FAILURE;
  } catch (error) {
    console.error(failureOf(error, options).message);
    return EXIT_FAILURE;
  } finally {
    client?.close();
  }
}

async function optionsOrUsage(): Promise<ChatOptions | number> {
  try {
    const options = readChatOptions(process.argv.slice(2), withLocalGateway(process.env), isInteractive());
    if (options !== null) return options;
    const { helpOf } = await import("./help.ts");
    process.stdout.write(helpOf("chat", process.stdout.columns));
    return 0;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    const { helpHint } = await import("./help.ts");
    process.stderr.write(`${error.message}\n${helpHint("chat")}`);
    return EXIT_USAGE;
  }
}

async function enter(client: DiminuendoClient, options: ChatOptions): Promise<JoinedSession> {
  const { sessionId: given, continues, agentType, name, repository, settings, source = {} } = options;
  const { rest } = clientsOf(options);
  if (given !== null || continues) {
    const sessionId = await (given === null ? latestSession(rest) : findSession(rest, given));
    if (settings !== undefined) await rest.sessionSettings.update({ sessionId, body: settings });
    return client.join(sessionId);
  }
  const body = {
    agentType: agentType ?? (await defaultAgent(rest)),
    ...(name === null ? {} : { name }),
    ...(repository === null ? {} : { repository }),
    ...(await readTaskSource(rest, isInteractive() && repository === null ? await withCurrentSource(rest, source) : source)),
    ...(settings === undefined ? {} : { settings }),
    ...readMcpConfig(options.mcpConfig),
  };
  // Lets the set-up run and the agent start while the person types. The creation reports what is wrong with the request.
  if (process.stdin.isTTY) await rest.preparedSession.prepare({ body: { ...body, prepareSetup: true } }).catch(() => undefined);
  const { session } = await client.createSession(body);
  // The set-up command of a prepared session may have failed already.
  return client.join(session.id, process.stdin.isTTY ? { afterSeq: 0 } : {});
}

async function talk(
  client: DiminuendoClient,
  session: JoinedSession,
  identity: Identity,
  { url, token, sessionId, continues = false }: ChatOptions,
): Promise<boolean> {
  const style = styleOf(process.stdout);
  const terminal = new Terminal(process.stdin, process.stdout, {
    line: (text) => conversation.line(text),
    end: () => conversation.end(),
    interrupt: () => conversation.interrupt(),
  });
  const previewRewind = async (turnId: string) =>
    (await clientsOf({ url, token }).rest.sessionRewinds.preview({ sessionId: session.id, turnId })).body;
  const readActivity = () => activityReader(clientsOf({ url, token }).rest);
  const conversation = new Conversation(client, session, terminal, style, previewRewind, readActivity);
  const interrupt = () => conversation.interrupt();
  process.on("SIGINT", interrupt);
  process.once("exit", () => terminal.close());
  terminal.print(`${wrapLines(formatHeading(session.snapshot.session, url, identity, style), terminal.width)}\n`);
  conversation.start({ isJoined: sessionId !== null || continues });
  const succeeded = await conversation.over;
  terminal.close();
  process.off("SIGINT", interrupt);
  return succeeded || terminal.interactive;
}
