import { type AgentProvisions, NO_PROVISIONS } from "../../agents/runtime/agent-runtime.ts";
import { omitUndefined } from "../../core/util/omit-undefined.ts";
import type { SessionRecord } from "../session-record.ts";

/** The session whose agent starts. */
export interface StartingSession {
  readonly tenantId: string;
  readonly session: Readonly<SessionRecord>;
  /** Absolute path of the workspace. It exists. */
  readonly workspace: string;
  /**
   * Records that the source has placed, changed or removed files in a folder of the workspace (`""` for the whole). The next turn then does
   * not report them as its own changes.
   */
  readonly filesPlaced: (folder: string) => Promise<void>;
  /** Aborted if the start is cancelled or times out. */
  readonly signal: AbortSignal;
  /** Set if a terminal starts instead of the agent, which may be running. It needs the workspace and the home, and receives no credentials. */
  readonly isTerminal?: boolean;
  /** Set if the agent starts only to delete conversations: in the folders that sessions share, or in the private home of a session. */
  readonly deletesIn?: "shared" | { readonly sessionId: string } | undefined;
}

/**
 * Prepares the workspace for an agent that starts, and returns what the agent receives.
 *
 * @param earlier result of the sources before this one
 * @throws AgentError if the agent cannot start without it
 */
export type ProvisionSource = (starting: StartingSession, earlier: AgentProvisions) => Promise<Partial<AgentProvisions>>;

/** Collects what the parts of the product give to an agent when it starts. */
export class Provisions {
  readonly #sources: ProvisionSource[] = [];
  readonly #last: ProvisionSource[] = [];

  /** Adds a source. Sources run one after the other, in this order: later ones see what earlier ones did in the workspace. */
  add(source: ProvisionSource): void {
    this.#sources.push(source);
  }

  /** Adds a source that follows all those of `add`. */
  addLast(source: ProvisionSource): void {
    this.#last.push(source);
  }

  /** @throws AgentError */
  async collect(starting: StartingSession): Promise<AgentProvisions> {
    let all = NO_PROVISIONS;
    for (const source of [...this.#sources, ...this.#last]) all = merged(all, await source(starting, all));
    return all;
  }
}

function merged(all: AgentProvisions, given: Partial<AgentProvisions>): AgentProvisions {
  const { environment = {}, apiKey = null, secrets = [], instructions = "", ...others } = given;
  return {
    ...all,
    ...omitUndefined(others),
    environment: { ...all.environment, ...environment },
    apiKey: apiKey ?? all.apiKey,
    secrets: [...all.secrets, ...secrets],
    instructions: [all.instructions, instructions].filter((text) => text !== "").join("\n\n"),
  };
}
