import { AgentCatalogue } from "../../../agents/catalogue.ts";
import { ASSISTANT, assistant } from "../../../agents/default-assistant.ts";
import type { Launcher } from "../../../agents/process/isolation.ts";
import { groupOf } from "../../../agents/process/process-table.ts";
import { isMachineRoot, ROOT_RISK } from "../../../agents/sandbox/launchers/root-gateway.ts";
import { cgroupOf, subtreeOf } from "../../../agents/sandbox/limits/cgroup-subtree.ts";
import { CONTAINERS, OFF } from "../../../agents/sandbox/policy/explanations.ts";
import type { SandboxPolicy } from "../../../agents/sandbox/policy/sandbox-policy.ts";
import { groupExceptions } from "../../../agents/sandbox/policy/sandbox-policy.ts";
import { testSandboxSupport } from "../../../agents/sandbox/policy/sandbox-support.ts";
import { type Config, ConfigError } from "../../../core/config/environment.ts";
import type { Finding } from "../../../core/observability/finding.ts";
import { sharesNetwork } from "../../../core/security/host-rules.ts";
import { configuredAgents, configuredAssistant } from "../../configured-files.ts";
import { readProcess } from "../../gateway-process.ts";
import { checkSandboxSettings, sandboxPolicyOf } from "../../sandbox-setup.ts";

const check = "sandbox";
const LIMITS = {
  cgroups: "Each sandbox has a cgroup, which bounds its memory and processes.",
  watcher: "Only a watcher limits sandboxes, because the gateway has no delegated cgroup v2. The systemd unit provides one.",
  stopped: "A watcher limits sandboxes. Run this again while the gateway is running to see whether they also have cgroups.",
};

/** Starts a sandbox, and names each exception. */
export async function checkSandbox(config: Config): Promise<Finding[]> {
  // Another check reports an invalid file of agents.
  const ofFile = await configuredAgents(config).catch(() => ({}));
  const source = await configuredAssistant(config, ofFile);
  const agents = source !== null && "model" in source ? { ...ofFile, [ASSISTANT]: assistant(source.model) } : ofFile;
  try {
    await checkSandboxSettings(config, agents);
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return error.problems.map((message) => ({ check, status: "failed", message }));
  }
  const support = await testSandboxSupport(config.sandbox);
  const policy = await sandboxPolicyOf(config, new AgentCatalogue(agents), { support, diskSize: 0 });
  const exceptions = groupExceptions(policy).map(({ agentTypes, isExempt, cause, remedy }): Finding => {
    const subject = isExempt ? "No sandbox for" : "Exception for";
    return { check, status: "warning", message: `${subject} ${agentTypes.join(", ")}: ${cause}`, remedy };
  });
  const ofContainers = policy.confinedContainerAgents().map((agentType): Finding => {
    return { check, status: "warning", message: `${agentType}: ${CONTAINERS.cause}`, remedy: CONTAINERS.remedy };
  });
  const isRoot = support.launcher?.kind === "bubblewrap" && isMachineRoot();
  const ofRoot: Finding[] = isRoot ? [{ check, status: "warning", message: ROOT_RISK.cause, remedy: ROOT_RISK.remedy }] : [];
  const mechanisms = support.launcher?.kind === "bubblewrap" ? [await limitsFinding(config)] : [];
  const { hosts = [] } = config.sandbox.settings;
  // The machine's network is among the exceptions.
  if (support.launcher !== null && !sharesNetwork(hosts)) mechanisms.push(networkFinding(support.launcher, support.proxyReason));
  return [supportFinding(policy, config), ...mechanisms, ...exceptions, ...ofContainers, ...ofRoot];
}

function networkFinding({ kind }: Launcher, proxyReason: string | undefined): Finding {
  if (proxyReason === undefined) return { check, status: "ok", message: "Sandboxes reach permitted hosts without proxy variables." };
  const message = "Sandboxes reach permitted hosts only through proxy variables.";
  if (kind === "command") return { check, status: "ok", message };
  const remedy = "Install nsenter (util-linux) and perl, and use a kernel that has NAT for nftables.";
  return { check, status: "warning", message: `${message} The error is: ${proxyReason}`, remedy };
}

/** Examines the running gateway, because this command is not in its cgroup. */
async function limitsFinding({ dataDir }: Config): Promise<Finding> {
  const pid = Number.parseInt((await readProcess(dataDir).catch(() => null)) ?? "", 10);
  if ((await groupOf(pid)) === null) return { check, status: "ok", message: LIMITS.stopped };
  return { check, status: "ok", message: subtreeOf(cgroupOf(pid)) === undefined ? LIMITS.watcher : LIMITS.cgroups };
}

function supportFinding(policy: SandboxPolicy, { sandbox, devMode }: Config): Finding {
  const { launcher, failure } = policy.support;
  if (launcher !== null) {
    return {
      check,
      status: "ok",
      message: `Sessions run in sandboxes of ${launcher.kind === "command" ? "SANDBOX_COMMAND" : "bubblewrap"}.`,
    };
  }
  if (failure === null && devMode)
    return { check, status: "ok", message: "Sessions run without a sandbox, as is the default in dev mode." };
  if (failure === null) return { check, status: "warning", message: `Sessions run without a sandbox. ${OFF.cause}`, remedy: OFF.remedy };
  const isRequired = sandbox.mode === "required";
  const unenforced = isRequired ? "" : policy.unenforcedSettings().join(", ");
  const effect = devMode ? "Sessions run without a sandbox." : "Programs that need a sandbox do not start.";
  const sentences = [
    isRequired ? "SANDBOX is required, but no sandbox can be started." : effect,
    failure.cause,
    unenforced && `These settings are not enforced: ${unenforced}.`,
    failure.detail && `The error is: ${failure.detail}`,
  ];
  return { check, status: isRequired ? "failed" : "warning", message: sentences.filter(Boolean).join(" "), remedy: failure.remedy };
}
