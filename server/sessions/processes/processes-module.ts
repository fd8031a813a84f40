import type { Module, ModuleContext } from "../../core/modules/module.ts";
import { type BackgroundSessionsOptions, nullIfDeleted } from "../api/background/background-sessions.ts";
import type { PortWatcher } from "../previews/port-watcher.ts";
import type { PreviewTargets } from "../previews/preview-targets.ts";
import type { SessionHooks } from "../session-hooks.ts";
import type { SessionParts } from "../session-parts.ts";
import { AgentTerminals } from "./agent-terminals.ts";
import { ProcessReaper } from "./process-reaper.ts";
import { ProcessStarter, startInBackground } from "./process-starter.ts";
import { SessionProcessesOperations } from "./processes-operations.ts";
import { ProcessesService } from "./processes-service.ts";
import type { ReadVisit } from "./terminal-visit.ts";

interface Needs {
  readonly parts: SessionParts;
  readonly readVisit: ReadVisit;
  /** See `AgentTerminalsOptions`. */
  readonly ownTenant: string | null;
  readonly previews: { readonly ports: PortWatcher; readonly targets: PreviewTargets };
  readonly people: { readonly members: BackgroundSessionsOptions["members"] };
}

/** Serves the terminals of sessions. */
export function processesModule({ storage, config, gate, logger, now }: ModuleContext, { parts, people, previews, ...needs }: Needs) {
  const { hosts, directory, records, broadcaster } = parts;
  const service = new ProcessesService(hosts, broadcaster);
  const starter = new ProcessStarter({ ...parts, storage, isDevelopment: config.devMode });
  const agents = new AgentTerminals({ ...parts, ...needs, storage, logger, starter, service });
  const reaper = new ProcessReaper({
    hosts,
    async isInUse({ tenantId, sessionId }, since) {
      if (service.isWatched(sessionId) || previews.targets.isInUse(sessionId, since)) return true;
      const session = await directory.loaded(tenantId, sessionId);
      return session !== undefined && (session.state.active !== null || session.record.updatedAt > since);
    },
    isPermitted: async (tenantId, userId, sessionId) =>
      gate.isActive(tenantId) &&
      (await people.members.current(tenantId, userId))?.may("session:write") === true &&
      (await records.findFor({ tenantId, userId }, sessionId).catch(nullIfDeleted)) !== null,
    now,
    logger,
  });
  // The agent hosts are disconnected before a cluster releases the sessions that the next gateway does not need.
  const leftAtStop = new Set<string>();
  directory.keepWhile((sessionId) => hosts.processesOf(sessionId) !== undefined || leftAtStop.has(sessionId));
  return {
    onLoaded: (_tenantId, session) => agents.resume(session),
    onProcesses(message) {
      service.receive(message);
      reaper.touch(message.sessionId);
      if (message.type !== "processes") return;
      reaper.schedule();
      storage.files.sessions.touch(message.sessionId);
    },
    startInBackground: (...command) => startInBackground({ hosts, starter, service, now }, ...command),
    operations: {
      sessionProcesses: new SessionProcessesOperations({ storage, hosts, records, agents, starter, service, ports: previews.ports, now }),
    },
    messages: { processes: service },
    start: async () => reaper.start(),
    async stop() {
      reaper.stop();
      agents.isStopped = true;
      for (const { sessionId } of hosts.processes) leftAtStop.add(sessionId);
    },
    async stopTenant(tenantId) {
      await Promise.all(hosts.processes.filter((one) => one.tenantId === tenantId).map(({ sessionId }) => hosts.endProcesses(sessionId)));
    },
  } satisfies Module & Pick<SessionHooks, "onLoaded" | "onProcesses" | "startInBackground">;
}
