import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import type { AgentCatalogue } from "../../agents/catalogue.ts";
import { modelKeyNames } from "../../agents/entry-secrets.ts";
import { knownAgentOf } from "../../agents/known-agents.ts";
import {
  AgentError,
  type AgentEvent,
  type AgentLaunchSettings,
  NO_LAUNCH_SETTINGS,
  signInRuntime,
} from "../../agents/runtime/agent-runtime.ts";
import type { SignInContext, SignInFiles } from "../../agents/runtime/sign-in-context.ts";
import { createSandbox } from "../../agents/sandbox/create-sandbox.ts";
import type { SandboxPolicy } from "../../agents/sandbox/policy/sandbox-policy.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Person } from "../../core/request/membership.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { removeSessionFiles } from "../../core/storage/data-folder/remove-tree.ts";
import { createWorkspace } from "../../files/workspace/workspace.ts";
import type { AgentChecks } from "../agent/agent-checks.ts";
import { agentFailure } from "../agent/agent-failure.ts";
import type { LaunchSettingsSource } from "../agent/launch-settings.ts";
import { scratchSessionId } from "../agent/scratch-sessions.ts";
import type { SessionHomes } from "../homes/session-homes.ts";
import { newRecord } from "../session-record.ts";
import { SignInHome } from "./sign-in-home.ts";

export interface SignInRunOptions extends Pick<ModuleContext, "logger"> {
  readonly catalogue: Pick<AgentCatalogue, "driven">;
  readonly sandboxPolicy: Pick<SandboxPolicy, "isolationOf">;
  readonly homes: Pick<SessionHomes, "provide">;
  /** Installs the agent's program. Follows `homes`. */
  readonly programs: { readonly provide: LaunchSettingsSource };
  readonly checks: Pick<AgentChecks, "check">;
  readonly layout: Layout;
}

/** A sign-in, and the person who answers it. */
export interface SignInRun extends Pick<SignInContext, "methodId" | "signal" | "report" | "readCodes"> {
  readonly agentType: string;
  readonly caller: Person;
  /** Whether it is for the caller's own sessions instead of the developer's gateway. */
  readonly isPersonal: boolean;
}

/**
 * Signs an agent in, in a sandbox like that of its sessions and with a scratch home. Returns the files of the sign-in. There are none if
 * the agent keeps it elsewhere, which only a sign-in of the gateway may do.
 *
 * @throws AgentError
 */
export async function runSignIn(options: SignInRunOptions, run: SignInRun): Promise<SignInFiles> {
  const { catalogue, layout, logger } = options;
  const { agentType, isPersonal } = run;
  const { runtime, entry } = catalogue.driven(agentType);
  const id = scratchSessionId();
  const workspace = layout.workspace(id);
  let notice = "";
  try {
    const launchSettings = await provide(options, run, id);
    const { environment, home, program } = launchSettings;
    if (isPersonal && entry !== undefined && knownAgentOf(entry) === undefined && environment["HOME"] !== home.path) throw notPrivate();
    const scratch = await SignInHome.open(home.path);
    const report = (event: AgentEvent) => {
      if (event.type === "agent.notice") notice ||= `${event.title} ${event.description ?? ""}`.trim();
    };
    const sandbox = createSandbox({
      entry,
      launchSettings,
      workspace,
      report,
      warn: (message, detail) => logger.warn({ agentType, ...detail }, message),
    });
    await signInRuntime(runtime, { ...run, sandbox, workspace, environment, program }).finally(() => sandbox.close());
    const files = await scratch.signInFiles(entry);
    if (isPersonal && files.size === 0) throw notPrivate();
    if (files.size === 0) await expectSignedIn(options, run);
    return files;
  } catch (error) {
    if (notice === "") throw error;
    // A host that the sandbox has rejected may be the cause.
    const { code, message } = agentFailure(error, "AGENT_UNAVAILABLE");
    throw new AgentError({ code, message: `${message}\n${notice}` }, { isSafe: true });
  } finally {
    await removeSessionFiles(layout, id).catch((error: unknown) => logger.warn({ error }, "removing the home of a sign-in failed"));
  }
}

/** Asks an agent that has written no files for its account, because it may have a keychain. @throws AgentError if it has none */
async function expectSignedIn({ checks }: SignInRunOptions, { agentType, caller }: SignInRun): Promise<void> {
  const { ready, account } = await checks.check(agentType, caller);
  if (ready || account?.signedIn !== false) return;
  const message = "The agent has reported success, but it has stored no sign-in that its sessions can use. Try again, or give it a key.";
  throw new AgentError({ code: "AGENT_UNAVAILABLE", message }, { isSafe: true });
}

/** Prepares a home without keys and sign-ins. It has the caller's own package cache, which no other member can change. */
async function provide(
  { catalogue, sandboxPolicy, homes, programs, layout }: SignInRunOptions,
  { agentType, caller, signal }: SignInRun,
  id: string,
) {
  const [workspace, path] = [layout.workspace(id), layout.home(id)];
  await createWorkspace(layout, id);
  await mkdir(path, { mode: 0o700 });
  const session = newRecord(id, { agentType, name: "", projectId: null, metadata: {}, cwd: null, createdBy: caller.userId }, 0);
  const starting = { tenantId: caller.tenantId, session, workspace, signal, filesPlaced: async () => undefined };
  const isolation = sandboxPolicy.isolationOf(agentType, undefined, caller.tenantId);
  const signInFolder = join(layout.session(id), "no-sign-in");
  const given = await homes.provide(starting, { ...NO_LAUNCH_SETTINGS, isolation, isPersonal: true, signInFolder });
  const withoutKeys = Object.fromEntries(modelKeyNames(catalogue.driven(agentType).entry).map((name) => [name, ""]));
  const environment: AgentLaunchSettings["environment"] = { HOME: path, ...given.environment, ...withoutKeys };
  // Without `signIns`, the files stay in the home when the sandbox closes.
  const settings = { ...NO_LAUNCH_SETTINGS, isolation, environment, home: { path, mounts: given.home?.mounts ?? [] } };
  const { program, home = settings.home, environment: ofProgram } = await programs.provide(starting, settings);
  return { ...settings, program, home, environment: { ...environment, ...ofProgram } };
}

function notPrivate(): AgentError {
  const message = "The agent does not keep its sign-in in a private home folder, so it cannot be personal. Store a key instead.";
  return new AgentError({ code: "AGENT_UNAVAILABLE", message }, { isSafe: true });
}
