import { existsSync } from "node:fs";
import { realpath } from "node:fs/promises";
import { basename, dirname, join, relative } from "node:path";
import { readHomeFile, writeHomeFile } from "../../agents/home/home-files.ts";
import { linkInHome } from "../../agents/home/home-tools.ts";
import { namesIn } from "../../core/util/files.ts";
import { isWithin, nullIfMissing } from "../../files/workspace/workspace-path.ts";

/** Files that an interactive shell or its prompt reads. Those of login shells are left out, because agents run commands in such shells. */
const FILES = [
  ".bashrc",
  ".inputrc",
  ".zshenv",
  ".zshrc",
  ".config/fish/config.fish",
  ".config/fish/fish_variables",
  ".config/starship.toml",
];
/** Folders whose scripts these files read in a loop. */
const SCRIPT_FOLDERS = [".config/fish/conf.d", ".bashrc.d", ".zshrc.d", ".zsh", ".config/zsh"];
/** Folders with plugins, themes and functions. */
const FOLDERS = [
  ...[".oh-my-zsh", ".oh-my-bash", ".bash_it", ".zprezto", ".zim", ".antidote", ".zsh/plugins", ".local/share/zinit", ".fzf"],
  ...[".config/fish/functions", ".config/fish/completions", ".local/share/omf"],
];
const MAX_FILES = 200;
/** A command that reads a file of the home, or of the folder of zsh. */
const SOURCE = /(?:^|[\s;&|])(?:source|\\?\.)\s+"?(~|\$\{?(?:HOME|ZDOTDIR)\}?)"?\/([\w./@+-]+)/gm;
const SECRET_FILE = /secret|token|private|credential|passw|keys?\b|\.env\b/i;
/** Names of variables with a secret, or with a proxy, which would replace that of the sandbox. */
const WITHHELD = String.raw`\w*(?:KEY|KEY_ID|TOKEN|SECRET|PASSWORD|PASSWD|_PAT|_PROXY|_proxy)`;
const ASSIGNMENT = new RegExp(String.raw`(?<![\w$-])${WITHHELD}=(?:"(?:[^"\\]|\\.)*"|'[^']*'|\$\([^)]*\)|[^\s;&|"')])*`, "g");
const FISH_ASSIGNMENT = new RegExp(String.raw`^[ \t]*(?:set|SETUVAR)(?: +-[\w-]+)* +${WITHHELD}[ :].*`, "gm");
const URL_PASSWORD = /(?<=:\/\/[^\s/:@]*):[^\s/@]+(?=@)/g;

/** The places of a user's settings. */
export interface UserShell {
  readonly userHome: string;
  /** Value of `ZDOTDIR`. */
  readonly zshFolder: string | undefined;
}

/** Returns the folders that the settings of a user's shell need in a sandbox. */
export function shellFolders(userHome: string): string[] {
  return FOLDERS.map((folder) => join(userHome, folder)).filter((folder) => existsSync(folder));
}

/**
 * Copies the settings of a user's shell to a private home, with the files that they read, and links their plugins. The agent can read the
 * copies, so files and variables whose names indicate a secret are left out.
 */
export async function copyShellSettings(home: string, { userHome, zshFolder }: UserShell, warn: (error: unknown) => void): Promise<void> {
  for (const folder of shellFolders(userHome)) await linkInHome(home, relative(userHome, folder), folder).catch(warn);
  const ofZsh = zshFolder !== undefined && isWithin(userHome, zshFolder) ? relative(userHome, zshFolder) : "";
  const paths = new Set([...FILES, join(ofZsh, ".zshrc")]);
  for (const folder of SCRIPT_FOLDERS) {
    for (const name of await namesIn(join(userHome, folder)).catch(() => []))
      if (/\.(ba|z|fi)?sh$/.test(name)) paths.add(join(folder, name));
  }
  const copy = async (path: string) => {
    if (path.startsWith("..") || SECRET_FILE.test(path) || FOLDERS.some((folder) => path.startsWith(`${folder}/`))) return;
    // Such files are often symlinks to a repository of settings.
    const real = await realpath(join(userHome, path)).catch(nullIfMissing);
    const text = real === null ? null : await readHomeFile(dirname(real), basename(real));
    if (text === null) return;
    for (const [, base = "", file = ""] of text.replace(/^\s*#.*/gm, "").matchAll(SOURCE)) {
      if (paths.size < MAX_FILES) paths.add(join(base.includes("ZDOTDIR") ? ofZsh : "", file));
    }
    await writeHomeFile(home, path, text.replace(ASSIGNMENT, "WITHHELD=").replace(FISH_ASSIGNMENT, "").replace(URL_PASSWORD, ""));
  };
  for (const path of paths) await copy(path).catch(warn);
}
