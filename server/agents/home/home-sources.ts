import { readdir, realpath, stat } from "node:fs/promises";
import { basename, dirname, join, matchesGlob, relative } from "node:path";
import { entriesBelow } from "../../core/util/files.ts";
import { isWithin, nullIfMissing } from "../../files/workspace/workspace-path.ts";
import type { HomeFile } from "../process/isolation.ts";
import { readHomeFile } from "./home-files.ts";
import { type HomePlan, type HomeSituation, planHome, type SignInFields } from "./home-plan.ts";
import { hasTokens } from "./refreshed-tokens.ts";

/** Completes `planHome` by what the gateway's home and the folder of a sign-in contain. */
export async function findHomeSources(situation: HomeSituation): Promise<HomePlan> {
  const { entry, gatewayHome, own = {}, signInFolder } = situation;
  const isOperators = (folder = "") => folder === gatewayHome || Object.values(own).includes(folder);
  const plan = planHome({ ...situation, sharesSignIn: situation.sharesSignIn && !(await hasOthersSubscription(situation)) });
  // Only the operator writes to the gateway's home, whose files are often symlinks to a repository of settings.
  const resolved = async <File extends Pick<SignInFields, "source">>(file: File) =>
    file.source !== undefined && isOperators(file.source.folder) ? { ...file, source: await followSymlinks(file.source) } : file;
  const signIns: HomeFile[] = [];
  for (const file of plan.signIns) {
    const { source } = await resolved(file);
    // A key that the agent has stored by `authMethod` may be outdated, or that of another tenant.
    const mayHaveKey = isOperators(file.source.folder) && entry.runtime === "acp" && entry.authMethod !== undefined;
    if (!mayHaveKey || hasTokens((await readHomeFile(source.folder, source.path)) ?? "")) signIns.push({ ...file, source });
  }
  const known = [...plan.signIns, ...plan.signInFields].map(({ path }) => path);
  const ofUnknownAgent = signInFolder === undefined ? [] : (await filesIn(signInFolder)).filter(({ path }) => !known.includes(path));
  return {
    ...plan,
    signIns: [...signIns, ...ofUnknownAgent],
    settings: await Promise.all((await withMatches(plan.settings)).map(resolved)),
    signInFields: await Promise.all(plan.signInFields.map(resolved)),
  };
}

/** Whether the operator's files have the tokens of a subscription, although the session does not work for the operator. */
async function hasOthersSubscription(situation: HomeSituation): Promise<boolean> {
  if (situation.isDeveloper || !situation.sharesSignIn) return false;
  const { signIns } = planHome({ ...situation, shared: {}, signInFolder: undefined });
  const sources = await Promise.all(signIns.map(({ source }) => followSymlinks(source)));
  return (await Promise.all(sources.map(({ folder, path }) => readHomeFile(folder, path)))).some((text) => hasTokens(text ?? ""));
}

/** Returns the parts of the gateway's home in which agents may have stored conversations, without the gateway's own files. */
export async function formerAgentFolders(gatewayHome: string, hidden: readonly string[]): Promise<string[]> {
  const isFree = (folder: string) => folder !== "/" && !hidden.some((path) => isWithin(folder, path));
  if (isFree(gatewayHome)) return [gatewayHome];
  const entries = (await readdir(gatewayHome, { withFileTypes: true }).catch(nullIfMissing)) ?? [];
  return entries
    .flatMap((entry) => (entry.isDirectory() && entry.name.startsWith(".") ? join(gatewayHome, entry.name) : []))
    .filter(isFree);
}

/** Returns the files that exist, without their symlinks. No session may be able to write to their folders. */
export async function existingFiles(files: readonly HomeFile[]): Promise<HomeFile[]> {
  const found = (await withMatches(files)).map(async ({ path, source }) => {
    const facts = await stat(join(source.folder, source.path)).catch(() => null);
    return facts?.isFile() ? [{ path, source: await followSymlinks(source) }] : [];
  });
  return (await Promise.all(found)).flat();
}

/** Returns the paths of all entries below a subfolder that are not folders, relative to the outer folder. */
export async function filesBelow(folder: string, path: string): Promise<string[]> {
  const entries = await entriesBelow(join(folder, path)).catch(() => []);
  return entries.flatMap((entry) => (entry.isDirectory() ? [] : relative(folder, join(entry.parentPath, entry.name)))).sort();
}

/** Replaces each file whose name has a `*` by those that match it. */
async function withMatches(files: readonly HomeFile[]): Promise<HomeFile[]> {
  const found = files.map(async ({ path, source }) => {
    if (!path.includes("*")) return [{ path, source }];
    const entries = await readdir(join(source.folder, dirname(source.path)), { withFileTypes: true }).catch(() => []);
    const names = entries.flatMap((entry) => (!entry.isDirectory() && matchesGlob(entry.name, basename(path)) ? entry.name : []));
    return names.map((name) => ({ path: join(dirname(path), name), source: { ...source, path: join(dirname(source.path), name) } }));
  });
  return (await Promise.all(found)).flat();
}

async function followSymlinks(source: HomeFile["source"]): Promise<HomeFile["source"]> {
  const real = await realpath(join(source.folder, source.path)).catch(nullIfMissing);
  return real === null ? source : { folder: dirname(real), path: basename(real) };
}

async function filesIn(folder: string): Promise<HomeFile[]> {
  const entries = (await entriesBelow(folder).catch(nullIfMissing)) ?? [];
  const paths = entries.filter((entry) => entry.isFile()).map(({ parentPath, name }) => relative(folder, join(parentPath, name)));
  return paths.map((path) => ({ path, source: { folder, path } }));
}
