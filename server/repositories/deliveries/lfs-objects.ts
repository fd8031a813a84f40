import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { copyVerified, pointersAmong } from "../../sessions/git/lfs-content.ts";
import { folderSettings, settingValue } from "../folders/user-git.ts";
import { filterCommands } from "./new-filters.ts";
import type { Staging } from "./staging.ts";

/**
 * Copies the content of the LFS pointers among some objects from the workspace to the folder, unless the user's git lacks LFS.
 *
 * @param isRequired whether the files are about to be checked out, which would fail halfway without their content
 * @throws GatewayError INVALID_STATE if required content is missing
 */
export async function copyLfsContent(staging: Staging, objects: readonly string[], isRequired: boolean): Promise<void> {
  const { folder, bare, commonDir, workspace } = staging;
  const settings = await folderSettings(folder);
  if (!filterCommands(settings).has("lfs")) return;
  const storage = resolve(commonDir, settingValue(settings, "lfs.storage") ?? "lfs");
  for (const hash of await pointersAmong(bare, objects)) {
    const path = `objects/${hash.slice(0, 2)}/${hash.slice(2, 4)}/${hash}`;
    const target = join(storage, path);
    if (existsSync(target) || (await copyVerified(workspace, `.git/lfs/${path}`, target, hash)) || !isRequired) continue;
    const advice = "Run git lfs fetch in the folder, or ask the agent to add the file again.";
    throw new GatewayError("INVALID_STATE", `The content of the LFS object ${hash.slice(0, 12)} is missing. ${advice}`);
  }
}
