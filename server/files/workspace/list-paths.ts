import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { OpenFolder } from "../../core/util/open-folder.ts";
import { IgnoredFolders } from "./ignored-folders.ts";
import { isWithin, nullIfMissing, withFolder } from "./workspace-path.ts";

/** Number of folders that are read concurrently. */
const CONCURRENT_FOLDERS = 16;

/**
 * Lists the paths in a workspace, shallow ones first, without ignored folders. Paths of folders end with `/`. Reads no metadata, follows no
 * links, and stops once there are more than `searchedPaths`.
 *
 * @throws GatewayError PATH_OUTSIDE_WORKSPACE if the workspace was replaced by a link
 */
export async function listPaths(workspace: string): Promise<string[]> {
  const ignored = new IgnoredFolders(workspace, []);
  const paths: string[] = [];
  const folders: string[] = [];
  const addEntries = async (folder: OpenFolder, at: string) => {
    const children = await readdir(folder.location, { withFileTypes: true });
    ignored.noteListing(at, children);
    for (const child of children) {
      if (paths.length > LIMITS.searchedPaths) return;
      const path = at === "" ? child.name : `${at}/${child.name}`;
      if (!child.isDirectory()) paths.push(path);
      else if (!(await ignored.has(path))) {
        paths.push(`${path}/`);
        folders.push(path);
      }
    }
  };
  await withFolder(workspace, "", {}, async (root) => {
    const addFolder = async (path: string) => {
      const folder = await OpenFolder.openUnlessLink(join(root.path, path));
      await folder.use(async () => isWithin(root.path, folder.path) && addEntries(folder, path));
    };
    await addEntries(root, "");
    while (folders.length > 0 && paths.length <= LIMITS.searchedPaths) {
      await Promise.all(folders.splice(0, CONCURRENT_FOLDERS).map((path) => addFolder(path).catch(nullIfMissing)));
    }
  });
  return paths;
}
