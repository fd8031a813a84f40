import { type Fields, fieldsAt, fieldsOf } from "../../core/util/objects.ts";
import type { AgentLaunchSettings } from "../runtime/agent-runtime.ts";
import { merge, parseConfig } from "../sandbox/keys/config-fields.ts";
import type { Project, ProjectPlaces } from "./project.ts";
import { TRUST_RECORDS } from "./recorded-trust.ts";

/** The adapter's variable for the mode of a session that has not chosen one. */
const MODE_VARIABLE = "INITIAL_AGENT_MODE";

/** The `sandbox_mode` of each built-in value of `default_permissions`. */
const BUILT_IN_PROFILES = new Map([
  [":read-only", "read-only"],
  [":workspace", "workspace-write"],
  [":danger-full-access", "danger-full-access"],
]);

/** A mode of the adapter, and the settings that it does not follow. */
interface ClosestMode {
  readonly modeId: string;
  readonly lost: readonly string[];
}

/** Codex's adapter replaces the configured permissions by those of its mode. Starts it in the closest mode that permits no more. */
export async function provideCodexMode({ folder, environment }: Project, places: ProjectPlaces): Promise<Partial<AgentLaunchSettings>> {
  if (environment[MODE_VARIABLE]) return {};
  const file = await places.read(".codex/config.toml");
  const given = (await parseConfig(environment["CODEX_CONFIG"] || "{}")) ?? {};
  const profile = fieldsAt(merge(file, given), "profiles", String(given["profile"] ?? file["profile"]));
  const isUntrusted = folder !== undefined && (await TRUST_RECORDS.codex(folder, places)) === false;
  const defaults = isUntrusted ? { approval_policy: "untrusted" } : {};
  const { modeId, lost } = closestMode([defaults, file, profile, given].reduce<Fields>(merge, {}));
  const title = "Codex has no mode for your permissions.";
  const description = `Its adapter cannot follow ${lost.join(", ")} of your config.toml. Unless a mode is chosen, it starts in "${modeId}".`;
  const notices = lost.length === 0 ? [] : [{ type: "agent.notice", severity: "warning", title, description } as const];
  return { environment: { [MODE_VARIABLE]: modeId }, notices };
}

/** Except for full access and named profiles, all modes ask on request, and have no network and no further writable folders. Pure. */
function closestMode(config: Fields): ClosestMode {
  const { default_permissions: named, approval_policy: policy = "on-request", approvals_reviewer: reviewer = "user" } = config;
  if (typeof named === "string" && !named.startsWith(":")) return { modeId: `permission-profile:${named}`, lost: [] };
  const sandbox = named === undefined ? (config["sandbox_mode"] ?? "workspace-write") : BUILT_IN_PROFILES.get(String(named));
  if (sandbox === "danger-full-access" && policy === "never") return { modeId: "agent-full-access", lost: [] };
  const rules = sandbox === "workspace-write" ? Object.entries(fieldsOf(config["sandbox_workspace_write"])) : [];
  const used = rules.filter(([, value]) => (Array.isArray(value) ? value.length > 0 : value)).map(([name]) => name);
  const asks = policy === "on-request" || policy === "on-failure";
  const lost = [...(sandbox === "danger-full-access" ? ["full access with approvals"] : []), ...(asks ? [] : ["approval_policy"]), ...used];
  const isReviewed = asks && (reviewer === "auto_review" || reviewer === "guardian_subagent");
  const writes = sandbox === "workspace-write" || sandbox === "danger-full-access";
  // The modes that write do so without asking, also to the temporary folders.
  if (writes && policy !== "untrusted" && !used.some((name) => name.startsWith("exclude_")))
    return { modeId: isReviewed ? "agent" : "workspace-write", lost };
  return { modeId: "read-only", lost: isReviewed ? [...lost, "approvals_reviewer"] : lost };
}
