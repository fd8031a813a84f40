import type { AgentCatalogue, Catalogues } from "../../agents/catalogue.ts";
import { MISSING_AGENT } from "../../agents/driven-agent.ts";
import { AgentError, type AgentProvisions, NO_PROVISIONS } from "../../agents/runtime/agent-runtime.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import type { SessionRecord } from "../session-record.ts";

/** The session whose agent starts. */
export interface StartingSession {
  readonly tenantId: string;
  readonly session: Readonly<SessionRecord>;
  /** Set by `Provisions` if the tenant has added the agent: the catalogue that has it. All sources of one start see the same. */
  readonly tenantCatalogue?: AgentCatalogue;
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
  readonly #catalogues: Catalogues | undefined;

  /** @param catalogues without them, no agent counts as one of a tenant */
  constructor(catalogues?: Catalogues) {
    this.#catalogues = catalogues;
  }

  /** Adds a source. Sources run one after the other, in this order: later ones see what earlier ones did in the workspace. */
  add(source: ProvisionSource): void {
    this.#sources.push(source);
  }

  /** Adds a source that follows all those of `add`. */
  addLast(source: ProvisionSource): void {
    this.#last.push(source);
  }

  /** @throws AgentError */
  async collect(given: StartingSession): Promise<AgentProvisions> {
    const { agentType } = given.session;
    const catalogue = await this.#catalogues?.of(given.tenantId, agentType);
    if (catalogue?.entries.has(agentType) === false) throw new AgentError(MISSING_AGENT);
    const own = catalogue?.tenantAgent(agentType);
    if (own?.problem) throw new AgentError({ code: "AGENT_UNAVAILABLE", message: own.problem }, { isSafe: true });
    const starting = catalogue && own ? { ...given, tenantCatalogue: catalogue } : given;
    let all = own
      ? { ...NO_PROVISIONS, tenantLimits: own.limits, environment: given.isTerminal ? {} : (own.definition.env ?? {}) }
      : NO_PROVISIONS;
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
