import type { AgentConfig } from "../../../generated/gateway/types.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { fieldsAt } from "../../core/util/objects.ts";
import { homeFactsOf, knownAgentOf } from "../known-agents.ts";
import type { AgentEvent, AgentLaunchSettings } from "../runtime/agent-runtime.ts";
import { merge, parseConfig } from "../sandbox/keys/config-fields.ts";
import { provideClaudeProject } from "./claude-project.ts";
import { provideCodexMode } from "./codex-mode.ts";
import { mainFolderOf, type Project, ProjectPlaces } from "./project.ts";
import { TRUST_RECORDS } from "./recorded-trust.ts";

type Provided = Partial<AgentLaunchSettings>;

const PROVIDERS = { claude: provideClaudeProject, codex: provideCodexProject, gemini: provideGeminiProject };

/** Gives the agent of the gateway's user what it would have in the user's folder. A failure becomes a notice. */
export async function provideProjectSetup(entry: AgentConfig, project: Project): Promise<Provided> {
  let all: Provided = {};
  const notices: AgentEvent[] = [];
  const steps = homeFactsOf(entry).flatMap((facts) => (facts.setup.project ? [{ facts, provide: PROVIDERS[facts.setup.project] }] : []));
  // A program that only might be Codex gets no notice about its modes.
  const known = knownAgentOf(entry)?.home;
  if (known?.setup.project === "codex") steps.push({ facts: known, provide: provideCodexMode });
  for (const { facts, provide } of steps) {
    try {
      const provided = await provide(project, new ProjectPlaces(project, facts));
      all = { ...all, ...provided, environment: { ...all.environment, ...provided.environment } };
      notices.push(...(provided.notices ?? []));
    } catch (error) {
      const description = safeMessage(error instanceof Error ? error.message : String(error));
      notices.push({ type: "agent.notice", severity: "warning", title: "The agent lacks a part of your set-up.", description });
    }
  }
  return { ...all, notices };
}

/** Codex skips the hooks of a project unless the user has trusted them at that path. Its adapter trusts the project itself. */
async function provideCodexProject(project: Project, places: ProjectPlaces): Promise<Provided> {
  const { folder, workspace, environment, isSandboxed } = project;
  if (folder === undefined) return {};
  if (folder === workspace) return isSandboxed ? keepCodexDistrust(project, places) : {};
  const states = Object.entries(fieldsAt(await places.read(".codex/config.toml"), "hooks", "state"));
  const moved = [mainFolderOf(folder), folder].flatMap((root) =>
    states.flatMap(([key, state]) => (key.startsWith(`${root}/.codex/`) ? [[workspace + key.slice(root.length), state]] : [])),
  );
  if (moved.length === 0) return {};
  const given = environment["CODEX_CONFIG"];
  // The key proxy trusts the base URLs in that variable only while it has the operator's value.
  if (given && isSandboxed) throw new Error("Codex skips the project's hooks. Move CODEX_CONFIG of the agent's entry into config.toml.");
  const config = merge({ hooks: { state: Object.fromEntries(moved) } }, (await parseConfig(given || "{}")) ?? {});
  return { environment: { CODEX_CONFIG: JSON.stringify(config) } };
}

/** A sandbox hides the repository of a subfolder or a worktree, so Codex would not find the user's distrust of it. */
async function keepCodexDistrust({ workspace, environment }: Project, places: ProjectPlaces): Promise<Provided> {
  const isListed = "trust_level" in fieldsAt(await places.read(".codex/config.toml"), "projects", workspace);
  if (isListed || (await TRUST_RECORDS.codex(workspace, places)) !== false) return {};
  const given = (await parseConfig(environment["CODEX_CONFIG"] || "{}")) ?? {};
  return { environment: { CODEX_CONFIG: JSON.stringify(merge(given, { projects: { [workspace]: { trust_level: "untrusted" } } })) } };
}

/**
 * In a folder that it does not trust, Gemini CLI ignores the project's instructions and the user's hooks too. A clone has only accepted
 * settings, and an editor's folder counts as accepted, so both are trusted. The user's distrust overrides all else.
 */
async function provideGeminiProject({ folder, isClone, environment }: Project, places: ProjectPlaces): Promise<Provided> {
  if (folder === undefined && !isClone) return {};
  const isTrusted = folder === undefined || (await TRUST_RECORDS.gemini(folder, places)) !== false;
  if (isTrusted && "GEMINI_CLI_TRUST_WORKSPACE" in environment) return {};
  return { environment: { GEMINI_CLI_TRUST_WORKSPACE: String(isTrusted) } };
}
