import { untilAborted } from "../../../../packages/async/timeout.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { detectContainer, SIGNATURE_BYTES } from "../../../files/documents/container.ts";
import { DocumentReader, type DocumentSource } from "../../../files/documents/document-reader.ts";
import type { ExtractedText } from "../../../files/documents/extracted-text.ts";
import { PLAIN_FORMAT, type TextDocument } from "../../../files/documents/text-document.ts";
import { readWorkspaceBytes } from "../../../files/workspace/workspace.ts";
import { openInside, relativeToWorkspace } from "../../../files/workspace/workspace-path.ts";
import { readHostedFile, writeHostedFile } from "../../acp/requests/file-requests.ts";
import type { AgentContext } from "../../runtime/agent-runtime.ts";
import { ToolFailure, type ToolRun } from "./tool.ts";

/**
 * Text files of a workspace. If the turn was started in an editor, the editor reads and writes them, so that unsaved changes count.
 */
export class WorkspaceFiles {
  readonly root: string;
  readonly #host: AgentContext["host"];
  readonly #documents: DocumentReader;
  /** The last document that was extracted, because a model reads a long one in many calls. */
  #last: WeakRef<{ readonly key: string; readonly extracted: ExtractedText }> | undefined;

  /** @param root absolute path of the workspace */
  constructor(root: string, host: AgentContext["host"], tenantId?: string) {
    this.#documents = new DocumentReader(tenantId);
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

  /** Reads the text of a text file or a document. Otherwise like `read`. */
  async extract(path: string, signal: AbortSignal): Promise<ExtractedText | null> {
    const file = await openInside(this.root, path);
    const isDocument = file !== null && detectContainer(await file.read(SIGNATURE_BYTES)) !== null;
    if (file === null || (!isDocument && this.#host()?.files.read)) {
      const document = await this.read(path, signal);
      return document && { text: document.text, isCut: false, problems: [] };
    }
    const [key, last] = [`${file.stamp} ${path}`, this.#last?.deref()];
    if (last?.key === key) return last.extracted;
    const read: DocumentSource["read"] = async (length) => (await openInside(this.root, path))?.read(length) ?? Buffer.alloc(0);
    const extracted = await untilAborted(this.#documents.extract({ size: file.size, read }), signal);
    if (extracted === null) throw binaryFile(path, file.size);
    if (isDocument) this.#last = new WeakRef({ key, extracted });
    return extracted;
  }

  /**
   * Writes a text file in the encoding of the former one.
   *
   * @param former null for a new file
   * @throws ToolFailure if the encoding lacks a character
   * @throws GatewayError PATH_OUTSIDE_WORKSPACE
   */
  async write(path: string, content: string, former: TextDocument | null, { output, signal }: Omit<ToolRun, "toolCallId">): Promise<void> {
    const bytes = await this.#documents.encode({ text: content, format: former?.format ?? PLAIN_FORMAT });
    if (bytes === null) {
      throw new ToolFailure(`${path} is not UTF-8, and its code page lacks a character of the new text. Use ASCII characters only.`);
    }
    await writeHostedFile(this.#host()?.files.write ?? null, this.root, { path, content }, output, signal, bytes);
  }

  async #readStored(path: string): Promise<TextDocument | null> {
    const bytes = await unlessMissing(readWorkspaceBytes(this.root, path));
    if (bytes === null) return null;
    const document = await this.#documents.decode(bytes);
    if (document === null) throw binaryFile(path, bytes.length);
    return document;
  }
}

function binaryFile(path: string, size: number): ToolFailure {
  return new ToolFailure(`${path} is a binary file of ${size} bytes. Use a command to look into it.`);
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
