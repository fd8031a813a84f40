import type * as rest from "../../../generated/gateway/operations.ts";
import { listPrograms } from "../../agents/agent-programs.ts";
import { pageByKey } from "../../core/request/paging.ts";

/** `/api/v1/agent-programs` */
export class AgentProgramsOperations implements rest.AgentProgramsOperations<unknown> {
  async list(request: rest.AgentProgramsListInput) {
    return { status: 200, body: pageByKey(request, await listPrograms(), ({ id, installed }) => `${installed ? 0 : 1}${id}`) } as const;
  }
}
