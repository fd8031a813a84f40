import { randomUUID } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { parsedRecord } from "../../../core/util/json.ts";
import { isRecord, omitUndefined, textField } from "../../../core/util/objects.ts";
import type { AgentContext, AgentCopies, AgentEvent, AgentMemory } from "../../runtime/agent-runtime.ts";
import { unshownNotices } from "../../runtime/launch-notices.ts";
import type { TokenCounts } from "../../runtime/token-counts.ts";
import type { FormerCost } from "../updates/cost-counter.ts";
import { storedTokensOf } from "../updates/usage-totals.ts";

/** Session of an agent, stored for its next process. */
export interface StoredSession {
  readonly acpSessionId: string;
  /**
   * Number of times the earlier conversation was sent to the agent without a response. Absent if the agent's session
   * contains the conversation.
   */
  readonly attempts?: number;
  /** Hash of the instructions that the agent's session contains. Absent if there are none. */
  readonly instructions?: string;
  /** Absent if the agent has reported no cost, or if an older version has stored the session. */
  readonly cost?: FormerCost;
  /** See `UsageTotals.state`. */
  readonly tokens?: TokenCounts;
  /**
   * IDs of this session and of those that it has replaced; empty if they cannot be deleted. Absent if an older version has stored
   * the session.
   */
  readonly copies?: readonly string[];
  /** Name that the program has announced. Absent unless its sessions can be deleted. */
  readonly program?: string;
  /** Changes before each turn, so that a fork notices later turns. Absent if the agent cannot fork. */
  readonly revision?: string;
  /** Workspace of a fork or a moved session, until the agent was notified that the paths in its session are outdated. */
  readonly movedTo?: string;
  /** Hashes of the notices about the agent's set-up that the session has shown, and that still applied at its last start. */
  readonly notices?: readonly string[];
}

/** Reads the session stored by a former process of an agent. Returns null if there is none, or it is invalid. */
export async function readStoredSession(memory: AgentMemory): Promise<StoredSession | null> {
  return parseStoredSession(await memory.read().catch(() => null));
}

/** Parses the text of an agent's memory. Returns null if it contains no valid session. Pure. */
export function parseStoredSession(text: string | null): StoredSession | null {
  const stored = parsedRecord(text ?? "");
  const acpSessionId = textField(stored, "acpSessionId");
  if (stored === null || acpSessionId === undefined) return null;
  const { attempts, copies, notices } = stored;
  return {
    acpSessionId,
    ...omitUndefined({
      attempts: typeof attempts === "number" ? attempts : undefined,
      instructions: textField(stored, "instructions"),
      cost: formerCostOf(stored["cost"]),
      tokens: storedTokensOf(stored["tokens"]),
      copies: Array.isArray(copies) ? copies.filter((id) => typeof id === "string") : undefined,
      program: textField(stored, "program"),
      revision: textField(stored, "revision"),
      movedTo: textField(stored, "movedTo"),
      notices: Array.isArray(notices) ? notices.filter((one) => typeof one === "string") : undefined,
    }),
  };
}

/** Returns the sessions that the agent has to delete when its memory is discarded. Pure. */
export function copiesOf(stored: StoredSession | null): AgentCopies {
  if (stored === null) return { ids: [] };
  return { ids: stored.copies ?? [stored.acpSessionId], ...omitUndefined({ program: stored.program }) };
}

/** Whether the agent can fork a session, and that contains the conversation. Pure. */
export function isForkable(stored: StoredSession | null): stored is StoredSession {
  return stored?.revision !== undefined && stored.attempts === undefined;
}

/** Reads a stored total; undefined if it is not valid. */
export function formerCostOf(stored: unknown): FormerCost | undefined {
  if (!isRecord(stored)) return undefined;
  const { amount, currency, initial = "0", isOneTurn } = stored;
  if (!isAmount(amount) || !isAmount(initial) || typeof currency !== "string") return undefined;
  return { amount, currency, initial, isOneTurn: isOneTurn === true };
}

function isAmount(value: unknown): value is string {
  return typeof value === "string" && /^\d+(\.\d+)?$/.test(value);
}

/** Stores an agent's session for its next process. Only logs a failure, because the agent works without it. */
export async function storeSession(memory: AgentMemory, session: StoredSession, warn: AgentContext["warn"]): Promise<void> {
  await memory
    .write(JSON.stringify(session))
    .catch((error: unknown) => warn("failed to store the session of an agent", { reason: String(error) }));
}

/** Stores the changes of an open session in their order. */
export class SessionWriter {
  readonly #context: Pick<AgentContext, "memory" | "warn">;
  #session: StoredSession;
  #writing: Promise<void> = Promise.resolve();

  constructor(context: Pick<AgentContext, "memory" | "warn">, session: StoredSession) {
    this.#context = context;
    this.#session = session;
  }

  /** Resolves when all changes so far are stored. */
  get written(): Promise<void> {
    return this.#writing;
  }

  /** Stores what the agent's session contains of the conversation and the instructions. */
  setContext(known: Pick<StoredSession, "attempts" | "instructions">): void {
    const { attempts: _attempts, instructions: _instructions, movedTo: _movedTo, ...rest } = this.#session;
    this.#write({ ...rest, ...known });
  }

  /** Stores a new `revision`. */
  revise(): void {
    this.#write({ ...this.#session, revision: randomUUID() });
  }

  /** Stores the notices of this start. Returns those that are new. */
  replaceNotices(events: readonly AgentEvent[]): AgentEvent[] {
    const shown = this.#session.notices ?? [];
    const { unshown, hashes: notices } = unshownNotices(events, shown);
    if (!isDeepStrictEqual(notices, shown)) this.#write({ ...this.#session, notices });
    return unshown;
  }

  /** Stores the total cost. No-op if it is undefined or unchanged. */
  setCost(cost: FormerCost | undefined): void {
    if (cost !== undefined && !isDeepStrictEqual(cost, this.#session.cost)) this.#write({ ...this.#session, cost });
  }

  /** Stores the total tokens. No-op if they are undefined or unchanged. */
  setTokens(tokens: TokenCounts | undefined): void {
    if (tokens !== undefined && !isDeepStrictEqual(tokens, this.#session.tokens)) this.#write({ ...this.#session, tokens });
  }

  #write(session: StoredSession): void {
    const { memory, warn } = this.#context;
    this.#session = session;
    // Changes that a later one has replaced while they waited are skipped.
    this.#writing = this.#writing.then(() => (session === this.#session ? storeSession(memory, session, warn) : undefined));
  }
}
