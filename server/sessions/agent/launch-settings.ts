import type { AgentCatalogue, Catalogues } from "../../agents/catalogue.ts";
import { MISSING_AGENT } from "../../agents/driven-agent.ts";
import { type AgentContext, AgentError, type AgentLaunchSettings, NO_LAUNCH_SETTINGS } from "../../agents/runtime/agent-runtime.ts";
import type { AgentTrial } from "../../agents/tenant-agent.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import type { SessionRecord } from "../session-record.ts";

/** The session whose agent starts. */
export interface StartingSession {
  readonly tenantId: string;
  readonly session: Readonly<SessionRecord>;
  /** For a scratch session: the session whose host grants apply, and the layout that has them. */
  readonly original?: { readonly id: string; readonly layout: Layout };
  /** Set by `LaunchSettings` if the tenant has added the agent: the catalogue that has it. All sources of one start see the same. */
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
  /** Shows the progress of a slow source in the session. Absent if no session waits. */
  readonly report?: AgentContext["starting"];
  /** Set if a terminal starts instead of the agent, which may be running. It needs the workspace and the home, and receives no credentials. */
  readonly isTerminal?: boolean;
  /** See `SessionState.isPrepared`. */
  readonly isPrepared?: boolean;
  /** Set if the agent starts only to delete conversations: in the folders that sessions share, or in the private home of a session. */
  readonly deletesIn?: "shared" | { readonly sessionId: string } | undefined;
  /** Set if the agent starts only to test a change that is not stored yet. */
  readonly trial?: AgentTrial | undefined;
}

/** Returns a catalogue as it would be after the change of a trial. */
export function withTrial(catalogue: AgentCatalogue, agentType: string, trial: AgentTrial | undefined): AgentCatalogue {
  return trial === undefined ? catalogue : catalogue.with(new Map([[agentType, trial.agent]]));
}

/**
 * Prepares the workspace for an agent that starts, and returns what the agent receives.
 *
 * @param earlier result of the sources before this one
 * @throws AgentError if the agent cannot start without it
 */
export type LaunchSettingsSource = (starting: StartingSession, earlier: AgentLaunchSettings) => Promise<Partial<AgentLaunchSettings>>;

/** Collects what the parts of the product give to an agent when it starts. */
export class LaunchSettings {
  readonly #sources: LaunchSettingsSource[] = [];
  readonly #last: LaunchSettingsSource[] = [];
  readonly #catalogues: Catalogues | undefined;

  /** @param catalogues without them, no agent counts as one of a tenant */
  constructor(catalogues?: Catalogues) {
    this.#catalogues = catalogues;
  }

  /** Adds a source. Sources run one after the other, in this order: later ones see what earlier ones did in the workspace. */
  add(source: LaunchSettingsSource): void {
    this.#sources.push(source);
  }

  /** Adds a source that follows all those of `add`. */
  addLast(source: LaunchSettingsSource): void {
    this.#last.push(source);
  }

  /** @throws AgentError */
  async collect(given: StartingSession): Promise<AgentLaunchSettings> {
    const { agentType } = given.session;
    const stored = await this.#catalogues?.of(given.tenantId, agentType);
    const catalogue = stored && withTrial(stored, agentType, given.trial);
    if (catalogue?.entries.has(agentType) === false) throw new AgentError(MISSING_AGENT);
    const own = catalogue?.tenantAgent(agentType);
    if (own?.problem) throw new AgentError({ code: "AGENT_UNAVAILABLE", message: own.problem }, { isSafe: true });
    const starting = catalogue && own ? { ...given, tenantCatalogue: catalogue } : given;
    let all = own
      ? { ...NO_LAUNCH_SETTINGS, tenantLimits: own.limits, environment: given.isTerminal ? {} : (own.definition.env ?? {}) }
      : NO_LAUNCH_SETTINGS;
    for (const source of [...this.#sources, ...this.#last]) all = mergeLaunchSettings(all, await source(starting, all));
    return all;
  }
}

/** Adds the result of a source to the settings so far. */
export function mergeLaunchSettings(all: AgentLaunchSettings, given: Partial<AgentLaunchSettings>): AgentLaunchSettings {
  const { environment = {}, apiKey = null, secrets = [], instructions = "", notices, ...others } = given;
  return {
    ...all,
    ...omitUndefined(others),
    ...(notices && { notices: [...(all.notices ?? []), ...notices] }),
    environment: { ...all.environment, ...environment },
    apiKey: apiKey ?? all.apiKey,
    secrets: [...all.secrets, ...secrets],
    instructions: [all.instructions, instructions].filter((text) => text !== "").join("\n\n"),
  };
}
