import { getHeapStatistics } from "node:v8";
import { LIMITS } from "../../../../../generated/gateway/limits.ts";
import type { Fields } from "../../../../core/util/objects.ts";
import { TransferError } from "../../transfer-error.ts";
import type { OmitParts } from "../conversations/conversation.ts";
import type { ExportFile } from "../conversations/nested-archives.ts";
import type { ThreadContext } from "../thread-context.ts";
import type { AgentLog, LogHeader, LogReader } from "./agent-log.ts";
import { withSubagents } from "./agent-log.ts";
import { ClaudeCodeReader, claudeCodeHeader } from "./claude-code-log.ts";
import { CodexReader, codexHeader } from "./codex-log.ts";
import { eachLogLine } from "./log-lines.ts";

export type KnownLog = ExportFile & LogHeader;

interface FolderContext extends Pick<ThreadContext, "limits" | "tally"> {
  /** Receives the size of each decompressed piece, and may throw. */
  readonly onBytes: (bytes: number) => void;
}

/** Number of lines other than titles after which a file without a header is not a log. */
const HEADER_LINES = 1000;
/** Share of the thread's heap that the messages of a session may take. Its events need the rest. */
const HEAP_SHARE = 0.4;

/** Whether an entry of an archive may be a log. */
export function isLogName(name: string): boolean {
  return /\.jsonl(\.gz|\.zst)?$/i.test(name) && !/(^|\/)\._/.test(name);
}

/** The logs of an import, which refer to each other: for sub-agents, for the history of forks, and for titles. */
export class LogFolder {
  readonly #context: FolderContext;
  readonly #logs: KnownLog[] = [];
  /** Titles by the ID of a thread of Codex, or of a line of Claude Code. */
  readonly #titles = new Map<string, string>();
  /** Logs of Codex by the last ID in their name. A rewind continues a thread in a file with a second ID. */
  readonly #rollouts = new Map<string, KnownLog>();
  #children = new Map<string | null, KnownLog[]>();
  readonly #used = new Set<KnownLog>();
  /** Size of the logs that were read for the present session. */
  #sessionBytes = 0;

  constructor(context: FolderContext) {
    this.#context = context;
  }

  /** Recognizes a file by its first lines. Returns whether it is a log or has titles. @throws TransferError if it is damaged */
  async add(file: ExportFile): Promise<boolean> {
    let [isKnown, skipped] = [false, 0];
    await eachLogLine(file, this.#context, (line) => {
      const fields = typeof line === "string" ? {} : line;
      const header = claudeCodeHeader(fields, fileName(file)) ?? codexHeader(fields);
      if (header === null && !this.#addTitle(fields)) return ++skipped < HEADER_LINES;
      isKnown = true;
      if (header === null) return true;
      const log = { ...file, ...header };
      this.#logs.push(log);
      if (log.product === "codex") this.#rollouts.set(/_([\da-f-]{36})\.jsonl/.exec(file.name)?.[1] ?? log.id, log);
      return false;
    });
    return isKnown;
  }

  /** Returns the logs that become sessions, once all files are added. Those of sub-agents do only if there are no others. */
  sessions(): KnownLog[] {
    const sorted = this.#logs.toSorted((a, b) => (fileName(a) < fileName(b) ? -1 : 1));
    const newest = [...new Map(sorted.map((log) => [log.product === "codex" ? log.id : log, log])).values()];
    this.#children = Map.groupBy(newest, ({ parentId }) => parentId);
    return this.#children.get(null) ?? newest;
  }

  /** Returns the number of sub-agents that no session has included. */
  unusedSubagents(): number {
    return this.#logs.filter((log) => log.parentId !== null && !this.#used.has(log)).length;
  }

  /** Reads a session with its sub-agents. @throws TransferError if its log is damaged or too large */
  async read(file: KnownLog, omit: OmitParts): Promise<AgentLog> {
    this.#sessionBytes = 0;
    const session = await this.#readLog(file, omit, "");
    const subagents = [...session.sidechains];
    const parents = new Set([file.id, session.id]);
    for (const parent of parents) {
      for (const child of this.#children.get(parent) ?? []) {
        const log = await this.#readLog(child, omit, session.checkout.folder);
        subagents.push(log, ...log.sidechains);
        parents.add(child.id);
      }
    }
    const title = this.#titles.get(file.id) ?? session.title;
    return { ...session, id: session.id || file.id, title, messages: withSubagents(session, subagents, omit) };
  }

  #addTitle({ leafUuid, id = leafUuid, summary, thread_name: title = summary }: Fields): boolean {
    if (typeof id !== "string" || typeof title !== "string") return false;
    if (this.#titles.size < this.#context.limits.archiveEntries) this.#titles.set(id, title);
    return true;
  }

  async #readLog(file: KnownLog, omit: OmitParts, folder: string): Promise<AgentLog> {
    const reader = file.product === "codex" ? new CodexReader(omit, file.id, folder) : new ClaudeCodeReader(omit, this.#titles, folder);
    this.#used.add(file);
    for (const [part, end] of this.#historyOf(file)) await this.#feed(reader, part, end);
    return reader.finish();
  }

  /** Returns the files with the lines of a log, oldest first, each with the ordinal at which its share ends. */
  #historyOf(file: KnownLog): [KnownLog, number][] {
    const ends = new Map([[file, Number.POSITIVE_INFINITY]]);
    for (const [{ base, parentId }, end] of ends) {
      if (base === undefined || parentId !== null) break;
      const earlier = this.#rollouts.get(base.id);
      if (earlier !== undefined && !ends.has(earlier)) ends.set(earlier, Math.min(end, base.end));
      else this.#context.tally.warn({ entry: file.name }, `The earlier turns are in the missing log ${base.id}. Import the whole folder.`);
    }
    return [...ends].reverse();
  }

  async #feed(reader: LogReader, file: KnownLog, end: number): Promise<void> {
    const { limits, tally } = this.#context;
    const bad: { position: number; defect: string }[] = [];
    await eachLogLine(file, { limits, onBytes: (bytes) => this.#count(bytes) }, (line, position) => {
      for (const earlier of bad.splice(0)) tally.error({ entry: file.name, position: earlier.position }, earlier.defect);
      if (typeof line === "string") bad.push({ position, defect: line });
      else if (typeof line["ordinal"] === "number" && line["ordinal"] >= end) return false;
      else reader.add(line);
      return true;
    });
    // The log of an agent that runs, or was killed, can end within a line.
    for (const { position, defect } of bad) tally.warn({ entry: file.name, position }, `${defect} The session ends before it.`);
  }

  #count(bytes: number): void {
    this.#context.onBytes(bytes);
    this.#sessionBytes += bytes;
    if (this.#sessionBytes > LIMITS.agentLogBytes) {
      throw new TransferError(`The logs of the session exceed the maximum size of ${LIMITS.agentLogBytes} bytes.`);
    }
    const heap = getHeapStatistics();
    // Do not reject a small session for the garbage of the one before it.
    if (this.#sessionBytes > LIMITS.archiveJsonValues && heap.used_heap_size > HEAP_SHARE * heap.heap_size_limit) {
      throw new TransferError("The session is too large for the memory of this gateway.");
    }
  }
}

function fileName({ name }: ExportFile): string {
  return name.slice(name.lastIndexOf("/") + 1);
}
