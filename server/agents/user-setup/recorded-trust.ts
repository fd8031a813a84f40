import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import type { AgentConfig } from "../../../generated/gateway/types.ts";
import { fieldsAt } from "../../core/util/objects.ts";
import { isWithin, nullIfMissing } from "../../files/workspace/workspace-path.ts";
import { namedFolders, ownFolders } from "../home/home-plan.ts";
import { homeFactsOf } from "../known-agents.ts";
import { userEnvironment } from "../process/process-environment.ts";
import { parseConfig } from "../sandbox/keys/config-fields.ts";
import { resolvePath } from "../sandbox/mounts/resolve-path.ts";
import { mainFolderOf, ProjectPlaces } from "./project.ts";

/** Reads whether the user trusts the real path of a folder in an agent; undefined if they have not decided. */
type TrustRecord = (folder: string, places: ProjectPlaces) => Promise<boolean | undefined>;

/** OpenCode records no trust. */
export const TRUST_RECORDS: Readonly<Record<"claude" | "codex" | "gemini", TrustRecord>> = {
  // It writes false before it has asked, so it has no record of distrust.
  claude: async (folder, places) =>
    fieldsAt(await places.read(".claude.json"), "projects", mainFolderOf(folder))["hasTrustDialogAccepted"] === true || undefined,

  async codex(folder, places) {
    const config = await places.read(".codex/config.toml");
    const root = gitRootOf(folder) ?? folder;
    const level = [folder, root, mainFolderOf(root)].map((path) => fieldsAt(config, "projects", path)["trust_level"]).find(Boolean);
    return level === undefined ? undefined : level === "trusted";
  },

  // The longest rule decides.
  async gemini(folder, places) {
    const moved = (userEnvironment(process.env) ?? process.env)["GEMINI_CLI_TRUSTED_FOLDERS_PATH"];
    const file = moved
      ? await parseConfig((await readFile(moved, "utf8").catch(nullIfMissing)) ?? "")
      : await places.read(".gemini/trustedFolders.json");
    const rules = Object.entries(file ?? {}).toSorted(([left], [right]) => right.length - left.length);
    const covers = (path: string) => isWithin(resolvePath(path)?.real ?? path, folder);
    const [, level] = rules.find(([path, one]) => covers(one === "TRUST_PARENT" ? path.replace(/\/[^/]+\/?$/, "") : path)) ?? [];
    return level === undefined ? undefined : level === "TRUST_FOLDER" || level === "TRUST_PARENT";
  },
};

function gitRootOf(folder: string): string | undefined {
  if (existsSync(join(folder, ".git"))) return folder;
  return dirname(folder) === folder ? undefined : gitRootOf(dirname(folder));
}

/**
 * Returns the decisions about a folder that the gateway's user has recorded in the agents that an entry may run: true for trust, false for
 * distrust. Settings that cannot be read have none.
 */
export async function recordedTrust(
  entry: AgentConfig,
  folder: string,
  env: Readonly<NodeJS.ProcessEnv> = process.env,
): Promise<boolean[]> {
  const own = ownFolders(entry, userEnvironment(env) ?? env);
  const user = {
    userHome: env["HOME"] || homedir(),
    home: undefined,
    isSandboxed: false,
    named: namedFolders(entry, env),
    own,
    environment: {},
  };
  const decisions = homeFactsOf(entry).map(
    (facts) => facts.setup.project && TRUST_RECORDS[facts.setup.project](folder, new ProjectPlaces(user, facts)).catch(() => undefined),
  );
  return (await Promise.all(decisions)).filter((decision) => decision !== undefined);
}
