import { z } from "zod";
import type { AgentContext, AgentMemory } from "../runtime/agent-runtime.ts";

const State = z.object({
  /** Hashes of the permissions that users gave for the session, oldest first. */
  allowed: z.array(z.string()).optional(),
  /** Hashes of the launch notices that the session has shown, and that still applied at the last start. */
  notices: z.array(z.string()).optional(),
  /** Summary of the conversation up to an event of the session. */
  summary: z.object({ text: z.string(), seq: z.int().min(0) }).optional(),
  /** Content that a model has rejected. Each kind is omitted from the turns that began before the event with this `seq`. */
  rejected: z
    .object({
      model: z.string(),
      images: z.int(),
      unansweredImages: z.int(),
      unanswered: z.int(),
      reasoning: z.int().optional(),
      pdfs: z.int().optional(),
    })
    .optional(),
  /** Name of a model whose endpoint has failed without a clear reason, and then accepted the conversation with an omission. */
  suspected: z.string().optional(),
});

type StateFields = z.output<typeof State>;

/** State of a model agent that survives its restarts. */
export class AgentState {
  readonly #memory: AgentMemory;
  readonly #warn: AgentContext["warn"];
  #fields: StateFields;
  #written: Promise<void> = Promise.resolve();

  private constructor(memory: AgentMemory, warn: AgentContext["warn"], fields: StateFields) {
    this.#memory = memory;
    this.#warn = warn;
    this.#fields = fields;
  }

  /** Reads the stored state. Starts with an empty one if there is none, or it is invalid. */
  static async load({ memory, warn }: Pick<AgentContext, "memory" | "warn">): Promise<AgentState> {
    const stored = await memory.read().catch(() => null);
    return new AgentState(memory, warn, parse(stored));
  }

  get fields(): Readonly<StateFields> {
    return this.#fields;
  }

  /** Changes fields and stores the state. Only logs a failure, because the agent works without it. */
  async change(fields: Partial<StateFields>): Promise<void> {
    this.#fields = { ...this.#fields, ...fields };
    this.#written = this.#written
      .then(() => this.#memory.write(JSON.stringify(this.#fields)))
      .catch((error: unknown) => this.#warn("failed to store the state of an agent", { reason: String(error) }));
    await this.#written;
  }
}

function parse(stored: string | null): StateFields {
  try {
    return State.parse(JSON.parse(stored ?? "{}"));
  } catch {
    return {};
  }
}
