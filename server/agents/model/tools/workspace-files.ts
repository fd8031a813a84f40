import { GatewayError } from "../../../core/request/gateway-error.ts";
import { readWorkspaceBytes } from "../../../files/workspace/workspace.ts";
import { relativeToWorkspace } from "../../../files/workspace/workspace-path.ts";
import { readHostedFile, writeHostedFile } from "../../acp/file-requests.ts";
import type { AgentContext } from "../../runtime/agent-runtime.ts";
import { decodeDocument, encodeDocument, PLAIN_FORMAT, type TextDocument } from "./text-document.ts";
import { ToolFailure, type ToolRun } from "./tool.ts";

/**
 * Text files of a workspace. If the turn was started in an editor, the editor reads and writes them, so that unsaved changes count.
 */
export class WorkspaceFiles {
  readonly root: string;
  readonly #host: AgentContext["host"];

  /** @param root absolute path of the workspace */
  constructor(root: string, host: AgentContext["host"]) {
    this.root = root;
    this.#host = host;
  }

  /**
   * Returns a path relative to the workspace.
   *
   * @throws GatewayError PATH_OUTSIDE_WORKSPACE
   */
  locate(path: string): string {
    return relativeToWorkspace(this.root, path);
  }

  /**
   * Reads a text file.
   *
   * @returns null if it does not exist
   * @throws ToolFailure if it is binary
   * @throws GatewayError FILE_TOO_LARGE, PATH_OUTSIDE_WORKSPACE
   */
  async read(path: string, signal: AbortSignal): Promise<TextDocument | null> {
    const read = this.#host()?.files.read ?? null;
    if (read === null) return this.#readStored(path);
    const text = await unlessMissing(readHostedFile(read, this.root, { path }, signal));
    if (text === null) return null;
    // The editor's text has no encoding. Keep that of the stored file.
    const stored = await this.#readStored(path).catch(() => null);
    return { text: text.content, format: stored?.format ?? PLAIN_FORMAT };
  }

  /**
   * Writes a text file in the encoding of the former one.
   *
   * @param former null for a new file
   * @throws ToolFailure if the encoding lacks a character
   * @throws GatewayError PATH_OUTSIDE_WORKSPACE
   */
  async write(path: string, content: string, former: TextDocument | null, { output, signal }: Omit<ToolRun, "toolCallId">): Promise<void> {
    const bytes = encodeDocument(content, former?.format ?? PLAIN_FORMAT);
    if (bytes === null) {
      throw new ToolFailure(`${path} is not UTF-8, and its code page lacks a character of the new text. Use ASCII characters only.`);
    }
    await writeHostedFile(this.#host()?.files.write ?? null, this.root, { path, content }, output, signal, bytes);
  }

  async #readStored(path: string): Promise<TextDocument | null> {
    const bytes = await unlessMissing(readWorkspaceBytes(this.root, path));
    if (bytes === null) return null;
    const document = decodeDocument(bytes);
    if (document === null) throw new ToolFailure(`${path} is a binary file of ${bytes.length} bytes. Use a command to look into it.`);
    return document;
  }
}

async function unlessMissing<T>(something: Promise<T>): Promise<T | null> {
  try {
    return await something;
  } catch (error) {
    const code = error instanceof GatewayError ? error.code : (error as { failure?: { code?: string } }).failure?.code;
    if (code === "FILE_NOT_FOUND") return null;
    throw error;
  }
}
