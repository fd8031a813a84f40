import { statfs } from "node:fs/promises";
import type { AgentsFile } from "../../generated/gateway/types.ts";
import type { AgentCatalogue } from "../agents/catalogue.ts";
import { isMachineRoot, ROOT_RISK } from "../agents/sandbox/launchers/root-gateway.ts";
import { claimSubtree } from "../agents/sandbox/limits/cgroup-subtree.ts";
import { sandboxConfigProblems } from "../agents/sandbox/policy/config-problems.ts";
import { startsContainers } from "../agents/sandbox/policy/entry-programs.ts";
import { CONTAINERS } from "../agents/sandbox/policy/explanations.ts";
import { groupExceptions, SandboxPolicy } from "../agents/sandbox/policy/sandbox-policy.ts";
import { type SandboxSupport, testSandboxSupport } from "../agents/sandbox/policy/sandbox-support.ts";
import { type Config, ConfigError } from "../core/config/environment.ts";
import type { Logger } from "../core/observability/logger.ts";
import type { Core } from "./core.ts";
import { hiddenPaths } from "./hidden-paths.ts";

/** Checks the settings of sandboxes in the variables and the catalogue. @throws ConfigError */
export async function checkSandboxSettings(config: Config, agents: AgentsFile): Promise<void> {
  const problems = sandboxConfigProblems(config.sandbox, agents, await hiddenPaths(config));
  if (problems.length > 0) throw new ConfigError(problems);
}

/** Lets sandboxes have cgroups if that of the gateway is delegated to it. Call it before the first sandbox starts. */
export function prepareCgroups({ sandbox }: Config, logger: Logger): void {
  try {
    if (sandbox.mode !== "off" && sandbox.command === null) claimSubtree();
  } catch (error) {
    logger.warn({ error }, "preparing the delegated cgroup failed");
  }
}

/** Tests whether the machine can start sandboxes. @throws ConfigError if it cannot, and they are required */
export async function checkSandboxSupport({ sandbox, role }: Config): Promise<SandboxSupport> {
  // A front starts no program. It accepts what needs a sandbox, and a worker without one does not run it.
  if (role === "front" && sandbox.mode !== "off") return { launcher: { kind: "bubblewrap", program: "bwrap" }, failure: null };
  const support = await testSandboxSupport(sandbox);
  if (support.failure === null || sandbox.mode !== "required") return support;
  const { cause, remedy, detail } = support.failure;
  throw new ConfigError([`SANDBOX: is required, but no sandbox can be started. ${cause} ${remedy}${detail && ` The error is: ${detail}`}`]);
}

/** Builds the sandbox policy from the configuration and the files that it names. */
export async function sandboxPolicyOf(
  config: Config,
  catalogue: AgentCatalogue,
  facts: { readonly support: SandboxSupport; readonly diskSize: number },
): Promise<SandboxPolicy> {
  const hidden = await hiddenPaths(config);
  const searchPath = process.env["PATH"] ?? "";
  const containerAgents: string[] = [];
  for (const [agentType, entry] of config.sandbox.mode === "off" ? [] : catalogue.entries) {
    if (await startsContainers(entry, searchPath)) containerAgents.push(agentType);
  }
  return new SandboxPolicy({
    ...facts,
    config: config.sandbox,
    devMode: config.devMode,
    catalogue,
    containerAgents,
    hidden,
    repositoryRoots: config.repositoryRoots,
  });
}

/** Builds the sandbox policy of a gateway whose data is open, and reports it in the log and the metrics. */
export async function openSandboxPolicy(core: Core): Promise<SandboxPolicy> {
  const { config, catalogue, storage, sandboxSupport } = core;
  const [support, { blocks, bsize }] = await Promise.all([sandboxSupport ?? checkSandboxSupport(config), statfs(storage.layout.files)]);
  const policy = await sandboxPolicyOf(config, catalogue, { support, diskSize: blocks * bsize });
  if (config.role !== "front") report(policy, core);
  return policy;
}

function report(policy: SandboxPolicy, { config, catalogue, logger, metrics }: Core): void {
  const { launcher, failure } = policy.support;
  if (launcher !== null) logger.info({ launcher: launcher.kind, mode: config.sandbox.mode }, "sessions run in sandboxes");
  else if (failure !== null && !config.devMode) logger.error(failure, "no sandbox is possible, so programs are rejected");
  else if (failure !== null) logger.warn({ ...failure, unenforced: policy.unenforcedSettings() }, "no sandbox is possible");
  if (launcher?.kind === "bubblewrap" && isMachineRoot()) logger.warn(ROOT_RISK, "programs in sandboxes have the file permissions of root");
  if (config.sandbox.mode === "off" && !config.devMode && catalogue.hasProcesses) {
    logger.warn("agents run as the gateway's system user, and can read its environment and data");
  }
  for (const { isExempt, ...exception } of groupExceptions(policy)) {
    logger.warn(exception, isExempt ? "agents run without a sandbox" : "sandboxes have an exception");
  }
  for (const agentType of policy.confinedContainerAgents()) logger.warn({ agentType, ...CONTAINERS }, "an agent cannot start containers");
  metrics.addGauge("diminuendo_sandbox_active", "1 if this gateway starts sandboxes.", () => (launcher === null ? 0 : 1));
  metrics.addGauge("diminuendo_sandbox_exceptions", "Exceptions from sandboxes that the log names.", () => groupExceptions(policy).length);
}
