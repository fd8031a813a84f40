import { readdir, readFile } from "node:fs/promises";
import { homedir } from "node:os";
import { join, relative, resolve } from "node:path";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { redactSecrets } from "../../core/security/redact-secrets.ts";
import { nullIfGitFails } from "../failures.ts";
import { abbreviatedPaths } from "../git-commands.ts";
import { type Folder, hasConsent } from "./consent.ts";
import { isPassive } from "./passive-settings.ts";
import { linesOf, readFiles } from "./read-files.ts";
import { commonGitFolder, folderSettings, type Setting, settingValue } from "./user-git.ts";

/* Finds the settings and hooks in the `.git` of a folder that stay unused without consent. The user's global settings always apply. */

/** The reasons why a file needs consent, by its path. */
export type Programs = ReadonlyMap<string, readonly string[]>;

/** The settings that the user's git has in a folder. */
export interface FolderSettings {
  readonly usable: Setting[];
  /** Settings that wait for consent. */
  readonly withheld: Setting[];
}

/** The entries of `.git/hooks`, without consent. */
interface FolderHooks {
  /** Names of the hooks that Git LFS or the user's own template has installed. */
  readonly usable: string[];
  /** The lines of the others, by their paths. */
  readonly withheld: Programs;
}

export const HOW_TO_ACCEPT = "To see and accept them, run in the folder: diminuendo repositories trust .";
const LFS_HOOK =
  /^#!\/bin\/sh\n(command -v git-lfs >\/dev\/null 2>&1 \|\| \{ (echo|printf) >&2( "([^"$`\\]|\\n)*")+; exit [02]; \}\n)?git lfs (pre-push|post-\w+) "\$@"\n*$/;
/** Keys whose value can be a secret, and is never a command. */
const DATA_KEY = /^(?!alias\.)((http|url)\.|.*(url|token|password|secret|key)$)/;

/** Returns the settings of a folder, divided by whether git may use them. @throws GitError */
export async function settingsOf(folder: Folder): Promise<FolderSettings> {
  const all = await folderSettings(folder.location);
  const active = all.filter((setting) => setting.isLocal && !isPassive(folder.location, setting));
  // Looking for consent reads the agents' files in the user's home, which can have megabytes.
  const withheld = active.length === 0 || (await hasConsent(folder)) ? [] : active;
  return { usable: all.filter((setting) => !withheld.includes(setting)), withheld };
}

/** Returns the hooks of a folder; null if there is consent for all. @throws GitError */
export async function unacceptedHooks(folder: Folder, { usable: settings }: FolderSettings): Promise<FolderHooks | null> {
  if (await hasConsent(folder)) return null;
  const common = await commonGitFolder(folder.location);
  const names = (await readdir(join(common, "hooks")).catch(() => [])).filter((name) => !/^\.|\.sample$/.test(name));
  const template = settingValue(settings, "init.templatedir")?.replace(/^~(?=\/)/, homedir());
  const [usable, withheld] = [[] as string[], new Map<string, string[]>()];
  for (const name of names) {
    const content = (await readFiles(common, [`hooks/${name}`])).get(`hooks/${name}`) ?? null;
    const own = template?.startsWith("/") ? await readFile(join(template, "hooks", name), "utf8").catch(() => null) : null;
    if (content !== null && (String(content) === own || LFS_HOOK.test(String(content)))) usable.push(name);
    else withheld.set(`.git/hooks/${name}`, linesOf(content));
  }
  return { usable, withheld };
}

/** Returns the files of a repository's `.git` that wait for consent. There are none if git cannot read them. */
export async function withheldOfGit(remote: (Folder & { readonly kind: string }) | null): Promise<Programs> {
  if (remote?.kind !== "folder" || (await hasConsent(remote))) return new Map();
  const settings = await settingsOf(remote).catch(nullIfGitFails);
  // A team's server never copies hooks.
  const hooks = settings !== null && remote.isOwn ? await unacceptedHooks(remote, settings).catch(nullIfGitFails) : null;
  const programs = new Map(hooks?.withheld);
  const files = Map.groupBy(settings?.withheld ?? [], ({ file }) => relative(remote.location, resolve(remote.location, file)));
  // There, an include could also show any file of the gateway's user to the members.
  for (const [path, own] of files) programs.set(path, own.map(remote.isOwn ? shownSetting : ({ key }) => redactSecrets(key)));
  return programs;
}

/** A command is shown whole, except for a plain password, because its author could hide it behind the name of a secret. */
function shownSetting({ key, value }: Setting): string {
  const line = `${key} = ${value}`;
  return DATA_KEY.test(key) && !line.includes("::") ? redactSecrets(line) : line.replace(/(?<=password=)[\w-]+/g, "[redacted]");
}

/** Returns the message for an action that needs some settings or hooks. The remedy comes first, because it may be truncated. Pure. */
export function unacceptedMessage(names: readonly string[]): string {
  const summary = "This needs git settings or hooks of the folder that nobody has accepted.";
  return safeMessage(`${summary} ${HOW_TO_ACCEPT} (${abbreviatedPaths([...new Set(names)])})`);
}

/** Rejects an action if settings that it would use wait for consent. @throws GatewayError INVALID_STATE; GitError */
export async function expectAccepted(folder: Folder, isUsed: (key: string) => boolean): Promise<void> {
  if (await hasConsent(folder)) return;
  const keys = (await settingsOf(folder)).withheld.map(({ key }) => key).filter(isUsed);
  if (keys.length > 0) throw new GatewayError("INVALID_STATE", unacceptedMessage(keys));
}
