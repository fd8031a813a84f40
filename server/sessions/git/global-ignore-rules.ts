import { readFile, stat } from "node:fs/promises";
import { homedir } from "node:os";
import { join, resolve } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { SessionRecord } from "../session-record.ts";
import { Git } from "./git.ts";

/**
 * Returns the global ignore rules of the gateway's user for a session that works in place; none for other sessions. The project's own
 * `core.excludesFile` does not count, because it can name any file.
 */
export async function globalIgnoreRules({ inPlaceFolder }: Pick<SessionRecord, "inPlaceFolder">): Promise<string> {
  if (inPlaceFolder === null) return "";
  const { HOME = homedir(), XDG_CONFIG_HOME, GIT_CONFIG_GLOBAL } = process.env;
  const settings = join(XDG_CONFIG_HOME || join(HOME, ".config"), "git");
  let path = join(settings, "ignore");
  // Later files take precedence.
  for (const file of GIT_CONFIG_GLOBAL ? [GIT_CONFIG_GLOBAL] : [join(settings, "config"), join(HOME, ".gitconfig")]) {
    if (!(await stat(file).catch(() => null))?.isFile()) continue;
    const args = ["config", "--file", resolve(file), "--includes", "--type=path", "--get", "core.excludesFile"];
    const { exitCode, output } = await Git.outside("/", { HOME }).run(args);
    if (exitCode === 0) path = resolve(HOME, output.toString().trim());
  }
  // Like git, skips a file that cannot be read.
  const facts = await stat(path).catch(() => null);
  const rules = facts?.isFile() && facts.size <= LIMITS.fileBytes ? await readFile(path, "utf8").catch(() => "") : "";
  return rules === "" ? "" : `${rules.replace(/^\ufeff/, "")}\n`;
}
