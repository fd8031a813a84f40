/* The files by which a repository in a workspace can run programs, read other folders, or hold secrets. Pure. */

const SETTINGS =
  /(^|\/)\.git(\/(modules\/.+\/|worktrees\/[^/]+\/)?(config|config\.worktree|commondir|git-crypt|(hooks|conventions|git-crypt)\/.*|objects\/info\/(http-)?alternates))?$/i;
const CONFIG = /(^|\/)\.git\/config$/;
const SECTION = /^\[([a-z]+)(?: "([\w./@+-]+)")?\]$/i;
/** A setting whose value needs no quotes and has no comment. */
const SETTING = /^([a-z]+)\s*=\s*(?!\s)([^\\"#;\p{Cc}]+)$/iu;
const ANY = /^/;
/** URL of a server, without a password or token. */
const URL_OF_SERVER = /^(https?:\/\/\w[^@?\s]*|(ssh:\/\/)?\w+@\w[\w.-]*[:/][\w~/][^@\s]*)$/;

/** Patterns of the values that are carried, by key. `*` is the name of a remote or branch. */
const HARMLESS: ReadonlyMap<string, RegExp> = new Map([
  ["core.repositoryformatversion", /^[01]$/],
  ["core.bare", /^false$/],
  ["core.filemode", ANY],
  ["core.logallrefupdates", ANY],
  ["core.autocrlf", ANY],
  ["core.precomposeunicode", ANY],
  ["extensions.objectformat", ANY],
  ["user.name", ANY],
  ["user.email", ANY],
  ["remote.*.url", URL_OF_SERVER],
  ["remote.*.fetch", /^\+?refs\//],
  ["branch.*.remote", /^\w[\w.-]*$/],
  ["branch.*.merge", /^refs\//],
]);

/** Maximum size of a configuration that is read, in bytes. */
export const GIT_CONFIG_BYTES = 1024 * 1024;

/** Whether a file of a workspace configures git. Archives do not carry these as they are. */
export function isGitSetting(path: string): boolean {
  return SETTINGS.test(path);
}

/** Whether a file is the configuration of a repository, of which archives carry the harmless part. */
export function isGitConfig(path: string): boolean {
  return CONFIG.test(path);
}

/** Returns the author, remotes and format that a configuration names. Writes them again, so that git cannot read more into them. */
export function harmlessConfig(text: string): { text: string; isComplete: boolean } {
  const kept: string[] = [];
  let section: { header: string; prefix: string } | null = null;
  let written: string | null = null;
  let isComplete = true;
  for (const line of text.split("\n").map((raw) => raw.trim())) {
    if (/^([#;]|$)/.test(line)) continue;
    if (line.startsWith("[")) {
      const [, name, part] = SECTION.exec(line) ?? [];
      section = name === undefined ? null : { header: line, prefix: part === undefined ? name : `${name}.*` };
      isComplete &&= section !== null;
      continue;
    }
    const [, key = "", value = ""] = SETTING.exec(line) ?? [];
    if (section === null || !HARMLESS.get(`${section.prefix}.${key}`.toLowerCase())?.test(value)) {
      isComplete = false;
      continue;
    }
    if (written !== section.header) kept.push(`${section.header}\n`);
    written = section.header;
    kept.push(`\t${key} = ${value}\n`);
  }
  return { text: kept.join(""), isComplete };
}
