import { untilAborted } from "../../../../packages/async/timeout.ts";
import { decodeUnicode, encodingOf, type UnicodeEncoding } from "../../../../packages/text-files/decode-text.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { detectContainer, SIGNATURE_BYTES } from "../../../files/documents/container.ts";
import { DocumentReader, type DocumentSource, isBinary } from "../../../files/documents/document-reader.ts";
import type { ExtractedText } from "../../../files/documents/extracted-text.ts";
import { readWorkspaceBytes } from "../../../files/workspace/workspace.ts";
import { openInside, relativeToWorkspace } from "../../../files/workspace/workspace-path.ts";
import { readHostedFile, writeHostedFile } from "../../acp/requests/file-requests.ts";
import type { AgentContext } from "../../runtime/agent-runtime.ts";
import { ToolFailure, type ToolRun } from "./tool.ts";

const MARK = "\ufeff";
const PLAIN_FORMAT: TextFormat = { encoding: "utf-8", hasMark: false };

/** Storage format of a text, which an edit has to keep. */
interface TextFormat {
  readonly encoding: UnicodeEncoding;
  /** Whether the file starts with a byte order mark. */
  readonly hasMark: boolean;
}

/** A text file that can be changed. */
export interface TextDocument {
  readonly text: string;
  readonly format: TextFormat;
}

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
   * Reads a text file in order to change it.
   *
   * @returns null if it does not exist
   * @throws ToolFailure if it is not Unicode, because writing a guessed encoding could damage it
   * @throws GatewayError FILE_TOO_LARGE, PATH_OUTSIDE_WORKSPACE
   */
  async read(path: string, signal: AbortSignal): Promise<TextDocument | null> {
    if (!this.#host()?.files.read) return this.#readStored(path);
    const text = await this.#readHosted(path, signal);
    if (text === null) return null;
    // The editor's text has no encoding. Keep that of the stored file.
    const stored = await this.#readStored(path).catch((error: unknown) => {
      if (error instanceof ToolFailure) throw error;
      return null;
    });
    return { text, format: stored?.format ?? PLAIN_FORMAT };
  }

  /**
   * Reads the text of a document, or of a text file in any encoding.
   *
   * @returns null if it does not exist
   * @throws ToolFailure if it is binary
   * @throws GatewayError PATH_OUTSIDE_WORKSPACE
   */
  async extract(path: string, signal: AbortSignal): Promise<ExtractedText | null> {
    const file = await openInside(this.root, path);
    const isDocument = file !== null && detectContainer(await file.read(SIGNATURE_BYTES)) !== null;
    if (file === null || (!isDocument && this.#host()?.files.read)) {
      const text = await this.#readHosted(path, signal);
      return text === null ? null : { text, isCut: false, problems: [] };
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
   * @throws GatewayError PATH_OUTSIDE_WORKSPACE
   */
  async write(path: string, content: string, former: TextDocument | null, { output, signal }: Omit<ToolRun, "toolCallId">): Promise<void> {
    const bytes = encode(content, former?.format ?? PLAIN_FORMAT);
    await writeHostedFile(this.#host()?.files.write ?? null, this.root, { path, content }, output, signal, bytes);
  }

  /** Returns the text that the editor has for a file, or else the stored text; null if there is no such file. */
  async #readHosted(path: string, signal: AbortSignal): Promise<string | null> {
    const file = await unlessMissing(readHostedFile(this.#host()?.files.read ?? null, this.root, { path }, signal));
    return file?.content ?? null;
  }

  async #readStored(path: string): Promise<TextDocument | null> {
    const bytes = await unlessMissing(readWorkspaceBytes(this.root, path));
    if (bytes === null) return null;
    const text = decodeUnicode(bytes);
    if (text === null) throw isBinary(bytes) ? binaryFile(path, bytes.length) : notUnicode(path);
    const encoding = encodingOf(bytes);
    return { text, format: { encoding, hasMark: encoding !== "utf-8" || bytes.toString("utf8", 0, 3) === MARK } };
  }
}

function encode(text: string, { encoding, hasMark }: TextFormat): Buffer {
  const bytes = Buffer.from(hasMark ? MARK + text : text, encoding === "utf-8" ? "utf8" : "utf16le");
  return encoding === "utf-16be" ? bytes.swap16() : bytes;
}

function notUnicode(path: string): ToolFailure {
  return new ToolFailure(
    `${path} is not UTF-8 or UTF-16, so a change could damage its characters. Ask the user to save it as UTF-8, or use a command that keeps its encoding.`,
  );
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
