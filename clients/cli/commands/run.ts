import { text as textOf } from "node:stream/consumers";
import { type Attachment, DiminuendoClient } from "../../typescript/src/index.ts";
import { UsageError } from "../arguments.ts";
import type { CommandLine } from "../command-line.ts";
import { connect, unreachableFor } from "../connection.ts";
import { defaultAgent } from "../default-agent.ts";
import type { ExitCode } from "../exit-codes.ts";
import { type LocalFile, localFile, uploadLocalFile } from "../local-file.ts";
import { connectionOf } from "../logins.ts";
import { readRepository } from "../repository.ts";
import { restClient } from "./rest-client.ts";
import { ScriptedTurn } from "./scripted-turn.ts";

/** Time without a connection after which the command gives up, in ms. */
const RECONNECT_TIMEOUT_MS = 60_000;

/** Runs a turn. The agent's text goes to standard output as it arrives, everything else to standard error. */
export async function run(line: CommandLine): Promise<ExitCode> {
  const sessionId = line.text("session");
  if (sessionId !== undefined && ["agent", "name", "project", "repository"].some((option) => line.text(option) !== undefined)) {
    throw new UsageError("--agent, --name, --project and --repository apply only to new sessions. Omit them with --session.");
  }
  const isPiped = line.argument(0) === "-" || (line.argument(0) === "" && !process.stdin.isTTY);
  const prompt = isPiped ? await textOf(process.stdin) : line.argument(0);
  if (prompt.trim() === "") throw new UsageError("The prompt is empty.");
  const client = new DiminuendoClient(connectionOf(line.gateway));
  try {
    await connect(client, line.gateway.url);
    const attachments = await upload(line);
    const session = await client.join(sessionId ?? (await createSession(client, line)));
    const options = { isJson: line.has("json"), approves: line.has("approve") };
    const turn = new ScriptedTurn(client, session, options);
    return await Promise.race([
      turn.play(prompt, attachments.length === 0 ? {} : { attachments }),
      unreachableFor(client, RECONNECT_TIMEOUT_MS, (text) => turn.report(text)),
    ]);
  } finally {
    client.close();
  }
}

/** Creates the session that the options describe, and returns its ID. */
async function createSession(client: DiminuendoClient, line: CommandLine): Promise<string> {
  const [name, projectId, repository] = [line.text("name"), line.text("project"), line.text("repository")];
  const { session } = await client.createSession({
    agentType: line.text("agent") ?? (await defaultAgent(restClient(line), projectId)),
    ...(name === undefined ? {} : { name }),
    ...(projectId === undefined ? {} : { projectId }),
    ...(repository === undefined ? {} : { repository: readRepository(repository) }),
  });
  return session.id;
}

/** Uploads the files to send with the prompt. @throws UsageError */
async function upload(line: CommandLine): Promise<Attachment[]> {
  const paths = line.texts("attach");
  if (paths.length === 0) return [];
  const files = await Promise.all(paths.map(fileAt));
  const rest = restClient(line);
  const attachments: Attachment[] = [];
  for (const file of files) attachments.push({ fileId: (await uploadLocalFile(rest, file)).id });
  return attachments;
}

/** Opens a file. Its content is read when it is sent. @throws UsageError */
async function fileAt(path: string): Promise<LocalFile> {
  const file = await localFile(path);
  if (file === null) throw new UsageError(`--attach cannot find the file ${path}.`);
  return file;
}
