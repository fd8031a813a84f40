import type * as rest from "../../../generated/gateway/operations.ts";
import { PROGRAMS, type Program } from "../../agents/agent-programs.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { platformEvent } from "../../core/platform/platform-entry.ts";
import type { Call } from "../../core/request/call.ts";
import { pageByKey } from "../../core/request/paging.ts";
import { found } from "../../core/request/resource.ts";
import type { ManagedPrograms } from "./managed-programs.ts";

export interface AgentProgramsOptions extends Pick<ModuleContext, "platform" | "now"> {
  readonly programs: ManagedPrograms;
}

/** `/api/v1/agent-programs` */
export class AgentProgramsOperations implements rest.AgentProgramsOperations<Call> {
  readonly #options: AgentProgramsOptions;

  constructor(options: AgentProgramsOptions) {
    this.#options = options;
  }

  async list(request: rest.AgentProgramsListInput) {
    const programs = await this.#options.programs.list();
    return { status: 200, body: pageByKey(request, programs, ({ id, installed }) => `${installed ? 0 : 1}${id}`) } as const;
  }

  async readNewest({ programId }: rest.AgentProgramsReadNewestInput) {
    return { status: 200, body: { version: await this.#options.programs.newestVersion(programWith(programId)) } } as const;
  }

  async install({ programId, body: { version } }: rest.AgentProgramsInstallInput, { actor }: Call) {
    const { programs, platform, now } = this.#options;
    const installation = await programs.choose(programWith(programId), version);
    const draft = { type: "agent_program.version_requested", subject: `agent-programs/${programId}`, data: { version } } as const;
    await platform.transact([platformEvent(actor, draft, now())]);
    return { status: 202, body: installation } as const;
  }
}

/** @throws GatewayError NOT_FOUND */
function programWith(programId: string): Program {
  return found(
    PROGRAMS.find(({ id }) => id === programId),
    "agent program",
  );
}
