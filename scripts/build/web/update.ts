import { mkdir, rm, writeFile } from "node:fs/promises";
import { isCurrent } from "../../../packages/bundle/bundle.js";
import { recordSources, updateTimes } from "../bundle.ts";

/** Files that the gateway serves as they are. */
interface WebFolder {
  readonly folder: URL;
  /** Returns the contents by path in the folder, and the files of the repository that they depend on. */
  build(): Promise<{ files: ReadonlyMap<string, string | Uint8Array>; sources: Iterable<string> }>;
}

/** The console, and the built part of `/docs`. Their tools load only for a build. */
export const WEB_FOLDERS: readonly WebFolder[] = [
  { folder: new URL("../../../server/dist/console/", import.meta.url), build: async () => (await import("./console.ts")).buildConsole() },
  { folder: new URL("../../../server/dist/docs/", import.meta.url), build: async () => (await import("./docs.ts")).buildDocs() },
];

/** Writes a folder, unless it is up to date. */
export async function updateWebFolder({ folder, build }: WebFolder): Promise<void> {
  if (isCurrent(folder)) return updateTimes(folder);
  const { files, sources } = await build();
  await rm(folder, { recursive: true, force: true });
  for (const [path, content] of files) {
    const file = new URL(path, folder);
    await mkdir(new URL(".", file), { recursive: true });
    await writeFile(file, content);
  }
  // The lock file stands for the installed packages, which `npm prune --omit=dev` may remove.
  await recordSources(folder, [...sources, "package-lock.json"], [...files.keys()]);
}
