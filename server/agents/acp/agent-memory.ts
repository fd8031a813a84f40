import { isDeepStrictEqual } from "node:util";
import { isRecord } from "../../core/util/is-record.ts";
import type { AgentContext, AgentMemory } from "../runtime/agent-runtime.ts";
import type { FormerCost } from "./cost-counter.ts";
import { textField } from "./json-fields.ts";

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
}

/** Reads the session stored by a former process of an agent. Returns null if there is none, or it is invalid. */
export async function readStoredSession(memory: AgentMemory): Promise<StoredSession | null> {
  try {
    const stored: unknown = JSON.parse((await memory.read()) ?? "null");
    const acpSessionId = isRecord(stored) ? textField(stored, "acpSessionId") : undefined;
    if (!isRecord(stored) || acpSessionId === undefined) return null;
    const { attempts } = stored;
    const instructions = textField(stored, "instructions");
    const cost = formerCostOf(stored["cost"]);
    return {
      acpSessionId,
      ...(typeof attempts === "number" ? { attempts } : {}),
      ...(instructions === undefined ? {} : { instructions }),
      ...(cost === undefined ? {} : { cost }),
    };
  } catch {
    return null;
  }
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
    const { attempts: _attempts, instructions: _instructions, ...rest } = this.#session;
    this.#write({ ...rest, ...known });
  }

  /** Stores the total cost. No-op if it is undefined or unchanged. */
  setCost(cost: FormerCost | undefined): void {
    if (cost !== undefined && !isDeepStrictEqual(cost, this.#session.cost)) this.#write({ ...this.#session, cost });
  }

  #write(session: StoredSession): void {
    const { memory, warn } = this.#context;
    this.#session = session;
    // Changes that a later one has replaced while they waited are skipped.
    this.#writing = this.#writing.then(() => (session === this.#session ? storeSession(memory, session, warn) : undefined));
  }
}
