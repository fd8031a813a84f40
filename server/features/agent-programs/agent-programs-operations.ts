import type * as rest from "../../../generated/gateway/operations.ts";
import type { AgentProgram } from "../../../generated/gateway/types.ts";
import { PROGRAMS, type Program } from "../../agents/agent-programs.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { platformEvent } from "../../core/platform/platform-entry.ts";
import type { Call } from "../../core/request/call.ts";
import { askWorker, requireWorker } from "../../core/request/on-worker.ts";
import { CURSOR_SEPARATOR, pageByKey } from "../../core/request/paging.ts";
import { found } from "../../core/request/resource.ts";
import type { ManagedPrograms } from "./managed-programs.ts";

/** All requests go to the same worker, whose disk has what they have installed. */
const KEY = "programs";

export interface AgentProgramsOptions extends Pick<ModuleContext, "gateways" | "platform" | "now"> {
  readonly programs: ManagedPrograms;
}

/** `/api/v1/agent-programs` */
export class AgentProgramsOperations implements rest.AgentProgramsOperations<Call> {
  readonly #options: AgentProgramsOptions;
  readonly #listOfWorker: () => Promise<AgentProgram[] | undefined>;

  constructor(options: AgentProgramsOptions) {
    this.#options = options;
    const list = askWorker(options.gateways, "programs.list", () => options.programs.list());
    this.#listOfWorker = () => list(null, { labels: [], key: KEY });
  }

  async list({ limit, cursor }: rest.AgentProgramsListInput) {
    const programs = await this.#programs();
    // Installed programs come first. The cursor names those of the first page's time, so that an installation moves none.
    const installedNow = programs.flatMap(({ id, installed }) => (installed ? [id] : [])).join("~");
    const [position, first = installedNow] = cursor?.split(CURSOR_SEPARATOR) ?? [];
    const keyOf = ({ id }: AgentProgram) => `${first.split("~").includes(id) ? 0 : 1}${id}`;
    const { items, nextCursor } = pageByKey({ limit, cursor: position }, programs, keyOf);
    return { status: 200, body: { items, nextCursor: nextCursor && nextCursor + CURSOR_SEPARATOR + first } } as const;
  }

  async readNewest({ programId }: rest.AgentProgramsReadNewestInput) {
    requireWorker(this.#options.gateways, [], KEY);
    return { status: 200, body: { version: await this.#options.programs.newestVersion(programWith(programId)) } } as const;
  }

  async install({ programId, body: { version } }: rest.AgentProgramsInstallInput, { actor }: Call) {
    const { programs, gateways, platform, now } = this.#options;
    requireWorker(gateways, [], KEY);
    const installation = await programs.choose(programWith(programId), version);
    const draft = { type: "agent_program.version_requested", subject: `agent-programs/${programId}`, data: { version } } as const;
    await platform.transact([platformEvent(actor, draft, now())]);
    return { status: 202, body: installation } as const;
  }

  async readInstallation({ programId }: rest.AgentProgramsReadInstallationInput) {
    const program = (await this.#programs()).find(({ id }) => id === programId);
    return { status: 200, body: found(program?.installation, "installation") } as const;
  }

  async #programs(): Promise<AgentProgram[]> {
    return (await this.#listOfWorker()) ?? (await this.#options.programs.list());
  }
}

/** @throws GatewayError NOT_FOUND */
function programWith(programId: string): Program {
  return found(
    PROGRAMS.find(({ id }) => id === programId),
    "agent program",
  );
}
