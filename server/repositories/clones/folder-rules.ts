import { access, constants } from "node:fs/promises";
import { join, resolve } from "node:path";
import { prependExclusions } from "../../files/workspace/git-exclusions.ts";
import { statWorkspaceEntry, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { hookEvents, runsConfiguredHooks } from "../../sessions/git/configured-hooks.ts";
import { nullIfGitFails } from "../failures.ts";
import { type Folder, hasConsent } from "../folders/consent.ts";
import { settingsOf, unacceptedHooks } from "../folders/folder-programs.ts";
import { readRules, usualFile } from "../folders/rule-files.ts";
import { commonGitFolder, folderHooksPath, folderSettings, type Setting, settingPath, userGit } from "../folders/user-git.ts";
import { readConfig, textOrNull } from "../git-commands.ts";
import { addSections, CONVENTIONS, writeConventions } from "./clone-config.ts";
import { type ConventionsTarget, copyHooks, hookSettings } from "./folder-hooks.ts";

/** Hooks that can reject a commit. */
const COMMIT_HOOKS = ["pre-commit", "commit-msg"];
/** Settings that every clone gets. They hold no login, and need no file or program of the user's home. */
const PORTABLE = [
  /^(alias|author|committer|pretty|trailer|hooks|secrets|gitflow|gerrit)\./,
  /^(am|apply|blame|commit|diff|format|grep|log|merge|pull|rebase|rerere|stash|status|tag)\.(?!.*(sign|file|external|tool))[^.]+$/,
  /^core\.(abbrev|commentchar|commentstring|quotepath|whitespace)$/,
];
/** Settings that no other clone gets either: they describe the folder's own repository, its files or its servers, or may be secret. */
const LOCAL = [
  /^(branch|core|extensions|feature|filter|gc|hook|i18n|include|includeif|index|lfs|maintenance|safe|submodule|worktree)\./,
  /^(credential|fetch|http|https|imap|protocol|push|receive|remote|remotes|sendemail|transfer|uploadpack|url)\./,
  // A clone gets these as drivers.
  /^merge\..+\./,
  /(token|pass|secret|auth|api-?key)[^.]*$/,
];

/**
 * Gives a clone the settings, hooks, commit template and attributes that the user's git has in a folder. Can be repeated. Leaves out
 * what waits for consent. The folder's settings can name any file, so call it only for a folder of the gateway's own user.
 *
 * @returns sentences about what the clone lacks
 */
export async function copyConventions(source: Folder, target: ConventionsTarget): Promise<string[]> {
  const folder = source.location;
  const { root, workspace, isIsolated } = target;
  const [all, common] = await Promise.all([settingsOf(source), commonGitFolder(folder).catch(nullIfGitFails)]);
  const [found, only] = [all.usable, (await unacceptedHooks(source, all))?.usable];
  const [template = null, attributes, configured = null] = await Promise.all(
    ["commit.template", "core.attributesFile", "core.hooksPath"].map((key) => settingPath(folder, found, key)),
  );
  const { hooksPath, notes } =
    common === null ? { hooksPath: null, notes: [] } : await copyHooks(folder, { common, configured, only }, target);
  const ownAttributes = common && join(common, "info/attributes");
  const settings = [{ key: "commit.gpgsign", value: "false" }, ...carriedSettings(found, isIsolated)];
  settings.push(...(await hookSettings(folder, found, target)));
  if (hooksPath !== null) settings.push({ key: "core.hooksPath", value: hooksPath });
  for (const [key, file] of Object.entries({ "commit.template": template, "core.attributesFile": attributes ?? usualFile("attributes") })) {
    const content = await readRules(folder, file);
    if (content.length === 0) continue;
    await writeWorkspaceFile(root, `${CONVENTIONS}/${key}`, content);
    settings.push({ key, value: join(workspace, CONVENTIONS, key) });
  }
  const own = (await statWorkspaceEntry(root, ".git/info/attributes")) === null ? await readRules(folder, ownAttributes) : "";
  if (own.length > 0) await writeWorkspaceFile(root, ".git/info/attributes", own);
  await writeConventions(root, settings);
  return notes;
}

/** Returns the settings of a folder that its clone gets. In a sandbox, git does not sign. Pure. */
export function carriedSettings(settings: readonly Setting[], isIsolated: boolean): Pick<Setting, "key" | "value">[] {
  const isCarried = (key: string) => PORTABLE.some((one) => one.test(key)) || (!isIsolated && !LOCAL.some((one) => one.test(key)));
  return settings.filter(({ key }) => key !== "commit.template" && isCarried(key));
}

/** Lets a clone run the hooks that its folder runs, if there is consent, they are among its files and it names no others. */
export async function copyHooksPath(folder: Folder, clone: string): Promise<void> {
  const hooksPath = (await hasConsent(folder)) ? await folderHooksPath(folder.location).catch(() => null) : null;
  if (hooksPath === null || (await namesHooks(clone))) return;
  const entry = await statWorkspaceEntry(clone, hooksPath).catch(() => null);
  if (entry?.isDirectory()) await addSections(clone, { core: { hooksPath } });
}

/** Returns a note if a folder checks its commits with hooks that a new clone lacks. */
export async function missingHooks(folder: string, clone: string): Promise<string[]> {
  const path = await textOrNull(userGit(folder, []), ["rev-parse", "--git-path", "hooks"]);
  if (path === null) return [];
  const lacksFiles = !(await namesHooks(clone));
  const configured = (await runsConfiguredHooks()) ? [...hookEvents(await folderSettings(folder)).values()].flat() : [];
  const checks = await Promise.allSettled(COMMIT_HOOKS.map((name) => access(resolve(folder, path, name), constants.X_OK)));
  const names = COMMIT_HOOKS.filter((name, index) => configured.includes(name) || (lacksFiles && checks[index]?.status === "fulfilled"));
  if (names.length === 0) return [];
  return [`Commits of this session skip the folder's untracked hooks: ${names.join(", ")}. A set-up command can install them.`];
}

/**
 * Lets a clone ignore what the user's git ignores in the folder without a `.gitignore`. The folder's settings can name any file, so call it
 * only for a folder of the gateway's own user.
 */
export async function copyIgnoreRules(source: Folder, clone: string): Promise<void> {
  const folder = source.location;
  const [global, own] = await Promise.all([
    settingsOf(source).then(({ usable }) => settingPath(folder, usable, "core.excludesFile"), nullIfGitFails),
    commonGitFolder(folder).then((common) => join(common, "info/exclude"), nullIfGitFails),
  ]);
  // Later rules take precedence.
  await prependExclusions(clone, await Promise.all([global ?? usualFile("ignore"), own].map((file) => readRules(folder, file))));
}

async function namesHooks(clone: string): Promise<boolean> {
  return /^\s*hookspath\s*=/im.test(await readConfig(clone));
}
