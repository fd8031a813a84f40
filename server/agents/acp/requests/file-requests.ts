import { type ReadTextFileRequest, type ReadTextFileResponse, RequestError, type WriteTextFileRequest } from "@agentclientprotocol/sdk";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { matchMarkers, redactText } from "../../../core/security/redacted-text.ts";
import { REDACTED, type SecretValues } from "../../../core/security/secret-values.ts";
import { readWorkspaceFile, writeWorkspaceFile } from "../../../files/workspace/workspace.ts";
import { relativeToWorkspace, resolveInside, withEntry } from "../../../files/workspace/workspace-path.ts";
import { AgentError, type TurnOutput } from "../../runtime/agent-runtime.ts";
import type { TurnHost } from "../../runtime/turn-host.ts";

type FileRead = Omit<ReadTextFileRequest, "sessionId">;
type FileWrite = Omit<WriteTextFileRequest, "sessionId">;

/**
 * Answers `fs/read_text_file` from the workspace.
 *
 * @param root absolute path of the workspace
 * @throws GatewayError FILE_NOT_FOUND, FILE_TOO_LARGE, PATH_OUTSIDE_WORKSPACE
 */
export async function readTextFile(root: string, { path, line, limit }: FileRead): Promise<ReadTextFileResponse> {
  const { content, encoding } = await readWorkspaceFile(root, relativeToWorkspace(root, path));
  if (encoding !== "utf8") throw RequestError.invalidParams(undefined, "the file is not text");
  return { content: lineRange(content, line ?? 1, limit ?? Number.POSITIVE_INFINITY) };
}

/**
 * Answers `fs/write_text_file` in the workspace. Stores the new version of the file if a turn is running.
 *
 * @param root absolute path of the workspace
 * @param bytes the content in the encoding of the file; UTF-8 by default
 * @throws GatewayError PATH_OUTSIDE_WORKSPACE
 */
export async function writeTextFile(
  root: string,
  { path, content }: FileWrite,
  output: Pick<TurnOutput, "wroteFile"> | null,
  bytes: string | Uint8Array = content,
): Promise<void> {
  const relative = relativeToWorkspace(root, path);
  await writeWorkspaceFile(root, relative, bytes);
  await output?.wroteFile(relative);
}

/**
 * Rejects a write that would replace a secret in a file with its marker, which an agent can copy from an earlier conversation.
 *
 * @throws RequestError
 */
export async function rejectLostSecrets(root: string, { path, content }: FileWrite, secrets: SecretValues): Promise<void> {
  if (secrets.isEmpty || !content.includes(REDACTED)) return;
  // The write itself reports a path that is not allowed.
  const former = await readTextFile(root, { path }).catch(() => ({ content: "" }));
  const redacted = redactText(former.content, secrets);
  const isLost = redacted.values.some((value) => value !== REDACTED && !content.includes(value));
  if (isLost && matchMarkers(redacted, content).some((value) => value !== REDACTED)) {
    const remedy = "Read the file again and keep its value, or use another placeholder to remove it";
    throw RequestError.invalidParams(undefined, `${REDACTED} would replace a secret in the file. ${remedy}`);
  }
}

/**
 * Answers `fs/read_text_file` if the turn's client provides files, which includes unsaved changes. Reads the file from the
 * workspace if the client cannot.
 *
 * @param withdrawn aborted when the answer is no longer needed
 * @throws GatewayError PATH_OUTSIDE_WORKSPACE, without asking the client
 * @throws AgentError the client's error, if the workspace does not have the file either
 */
export async function readHostedFile(
  read: TurnHost["files"]["read"],
  root: string,
  request: FileRead,
  withdrawn: AbortSignal,
): Promise<ReadTextFileResponse> {
  const path = await hostedPath(root, request.path);
  if (read === null || path === "") return readTextFile(root, request);
  const { line, limit } = request;
  try {
    return { content: await read({ path, ...(line == null ? {} : { line }), ...(limit == null ? {} : { limit }) }, withdrawn) };
  } catch (rejection) {
    if (!(rejection instanceof AgentError)) throw rejection;
    return await readTextFile(root, request).catch((error: unknown) => {
      throw error instanceof GatewayError && error.code === "FILE_NOT_FOUND" ? rejection : error;
    });
  }
}

/** Converts the error for a missing file into an empty file, and throws any other error again. */
export function emptyIfMissing(error: unknown): ReadTextFileResponse {
  const code = error instanceof AgentError ? error.failure.code : error instanceof GatewayError ? error.code : null;
  if (code !== "FILE_NOT_FOUND") throw error;
  return { content: "" };
}

/**
 * Answers `fs/write_text_file` if the turn's client provides files. Writes to the client first, then to the workspace, so
 * that versions are stored and other users see the file.
 *
 * @param withdrawn aborted when the answer is no longer needed
 * @param bytes see `writeTextFile`
 * @throws GatewayError PATH_OUTSIDE_WORKSPACE, without asking the client
 * @throws AgentError the client's error; the workspace is then unchanged
 */
export async function writeHostedFile(
  write: TurnHost["files"]["write"],
  root: string,
  request: FileWrite,
  output: Pick<TurnOutput, "wroteFile"> | null,
  withdrawn: AbortSignal,
  bytes?: Uint8Array,
): Promise<void> {
  const path = await hostedPath(root, request.path);
  if (write !== null && path !== "") await write(path, request.content, withdrawn);
  await writeTextFile(root, request, output, bytes);
}

/**
 * Answers `fs/write_text_file` if the workspace is the folder of an editor. A file that the editor has saved stays as it is, because the
 * editor may have formatted it. See `writeHostedFile`.
 */
export async function writeProjectFile(
  write: TurnHost["files"]["write"],
  root: string,
  request: FileWrite,
  output: Pick<TurnOutput, "wroteFile"> | null,
  withdrawn: AbortSignal,
): Promise<void> {
  const path = await hostedPath(root, request.path);
  if (write !== null && path !== "") {
    const before = await fileStamp(root, path);
    await write(path, request.content, withdrawn);
    if ((await fileStamp(root, path)) !== before) return output?.wroteFile(path);
  }
  await writeTextFile(root, request, output);
}

/** Returns a text that changes when a file is written; null if there is no file. */
function fileStamp(root: string, path: string): Promise<string | null> {
  return withEntry(root, path, {}, async ({ facts }) => (facts ? `${facts.ino} ${facts.size} ${facts.ctimeMs}` : null));
}

/**
 * Returns a path relative to the workspace. Rejects paths that leave the workspace through a symbolic link, as for access by
 * the gateway itself.
 */
async function hostedPath(root: string, path: string): Promise<string> {
  const relative = relativeToWorkspace(root, path);
  await resolveInside(root, relative);
  return relative;
}

/** Returns a range of lines, including their line ends. */
export function lineRange(text: string, first: number, limit: number): string {
  if (first <= 1 && limit === Number.POSITIVE_INFINITY) return text;
  const start = startOfLine(text, 0, first - 1);
  return text.slice(start, startOfLine(text, start, limit));
}

/** Returns the offset of the line that is `lines` lines after the one at `from`. */
function startOfLine(text: string, from: number, lines: number): number {
  let at = from;
  for (let passed = 0; passed < lines; passed++) {
    const end = text.indexOf("\n", at);
    if (end === -1) return text.length;
    at = end + 1;
  }
  return at;
}
