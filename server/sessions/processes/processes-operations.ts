import type * as rest from "../../../generated/gateway/operations.ts";
import type { SessionProcess, TakenPort } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { eventEntry } from "../../core/storage/journal-entry.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { nullIfDeleted } from "../api/background/background-sessions.ts";
import type { AgentHosts } from "../hosting/agent-hosts.ts";
import type { PortWatcher } from "../previews/port-watcher.ts";
import type { SessionCall } from "../session-call.ts";
import type { SessionParts } from "../session-parts.ts";
import type { AgentTerminals } from "./agent-terminals.ts";
import type { ProcessStarter } from "./process-starter.ts";
import type { ProcessesService } from "./processes-service.ts";

export interface SessionProcessesOptions extends Pick<ModuleContext, "storage" | "now"> {
  readonly hosts: Pick<AgentHosts, "processesOf" | "sessionIds" | "portsOf" | "usesMachineNetwork">;
  readonly records: Pick<SessionParts["records"], "findFor">;
  readonly agents: AgentTerminals;
  readonly starter: ProcessStarter;
  readonly service: ProcessesService;
  readonly ports: Pick<PortWatcher, "refresh">;
}

/** REST operations of `/api/v1/sessions/{sessionId}/processes`. */
export class SessionProcessesOperations implements rest.SessionProcessesOperations<SessionCall> {
  readonly #options: SessionProcessesOptions;

  constructor(options: SessionProcessesOptions) {
    this.#options = options;
  }

  async list({ sessionId }: rest.SessionProcessesListInput, call: SessionCall) {
    const ports = await this.#options.ports.refresh(sessionId);
    const items = this.#options.hosts.processesOf(sessionId)?.sessions.get(sessionId)?.items ?? [];
    const takenPorts = items.some(({ command }) => command !== undefined) ? await this.#takenPorts(sessionId, call) : [];
    return { status: 200, body: { items, ...(ports.length > 0 && { ports }), ...(takenPorts.length > 0 && { takenPorts }) } } as const;
  }

  async create({ body: { command, isAgent, columns, rows } }: rest.SessionProcessesCreateInput, call: SessionCall) {
    const { agents, starter, now } = this.#options;
    const { session, actor, membership } = call;
    const process: SessionProcess = {
      id: await call.resourceId(),
      ...omitUndefined({ command }),
      createdBy: membership.userId,
      createdAt: now(),
    };
    if (isAgent) return { status: 201, body: await agents.open(process, { columns, rows }, call) } as const;
    const answer = { status: 201, body: process } as const;
    await starter.start(
      process,
      { columns, rows },
      { session, actor, admit: () => session.scope.admit(call), also: () => call.storeResponse(answer) },
    );
    return answer;
  }

  async delete({ sessionId, processId }: rest.SessionProcessesDeleteInput, call: SessionCall) {
    const { storage, service, agents } = this.#options;
    await (await service.admit(processId, call)).call(sessionId, "remove", processId);
    await agents.whenBack(call.session);
    const data = { processId };
    const draft = { type: "session.process_removed", subject: `sessions/${sessionId}`, data, before: data, after: null } as const;
    await storage.transact({ kind: "registry", tenantId: call.membership.tenantId }, [eventEntry(call.actor, draft)]);
    return { status: 204 } as const;
  }

  async #takenPorts(ownId: string, { membership }: SessionCall): Promise<TakenPort[]> {
    const { hosts, records } = this.#options;
    if (!(await hosts.usesMachineNetwork(ownId))) return [];
    const portsOf = async (sessionId: string) => {
      const ports = sessionId !== ownId && (await hosts.usesMachineNetwork(sessionId)) ? await hosts.portsOf(sessionId) : [];
      if (ports.length === 0 || (await records.findFor(membership, sessionId).catch(nullIfDeleted)) === null) return [];
      return [...new Set(ports)].map((port) => ({ port, sessionId }));
    };
    return (await Promise.all([...hosts.sessionIds].map(portsOf))).flat().sort((one, other) => one.port - other.port);
  }
}
