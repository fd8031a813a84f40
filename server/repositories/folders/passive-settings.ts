import { isAbsolute, resolve } from "node:path";
import { isWithin } from "../../files/workspace/workspace-path.ts";
import { type Setting, workingPath } from "./user-git.ts";

/* Recognizes the settings of git that neither start a program nor redirect a login. In doubt, a setting does. */

/** Keys that are passive with any value. The settings of an included file are judged by themselves. */
const PASSIVE_KEYS = [
  /^(advice|author|checkout|color|column|committer|feature|include|includeif|index|pack|rerere|status|user)\./,
  /^core\.(repositoryformatversion|filemode|bare|logallrefupdates|ignorecase|precomposeunicode|symlinks|worktree|sharedrepository)$/,
  /^core\.(autocrlf|eol|safecrlf|longpaths|sparsecheckout(cone)?|untrackedcache|abbrev|commentchar|quotepath|whitespace)$/,
  /^extensions\.(objectformat|refstorage|relativeworktrees|worktreeconfig)$/,
  // Editors and `gh` keep their own keys for branches.
  /^branch\.(?!.*\.mergeoptions$)/,
  /^remote\.(pushdefault|.+\.(fetch|push|mirror|prune|tagopt|skipfetchall|gh-resolved|glab-resolved[\w-]*|github-pr-remote))$/,
  /^submodule\.(active|recurse|.+\.(active|branch|ignore|shallow|url))$/,
  /^(pull\.(rebase|ff)|push\.(default|autosetupremote|followtags)|fetch\.prune(tags)?|rebase\.(autosquash|autostash|updaterefs))$/,
  // The driver that `merge.default` names is judged by itself.
  /^(merge\.(ff|conflictstyle|default|renormalize|directoryrenames)|(merge|diff)\.rename(s|limit))$/,
  /^(diff\.algorithm|commit\.(gpgsign|verbose)|tag\.(gpgsign|sort)|gpg\.format|init\.defaultbranch)$/,
  /^(gc\.auto|maintenance\.(auto|strategy)|gui\.(wmstate|geometry)|gitflow\.(branch|prefix)\.\w+|http\.(postbuffer|version))$/,
  /^credential\.(.+\.)?(username|usehttppath)$/,
  /^(lfs\.(repositoryformatversion|fetchinclude|fetchexclude|(.+\.)?(access|locksverify))|filter\.lfs\.required)$/,
];
const LFS_FILTER = /^git[- ]lfs (clean|smudge|filter-process)( --skip)?( --)?( %f)?$/;
/** URLs for which git needs no remote helper. A shell may read the user and the host of SSH, through the user's `ProxyCommand`. */
const SERVER_URL = /^(https?:\/\/|(git|ssh|git\+ssh):\/\/[\w[][\w.@:[\]-]*\/|\w[\w.@-]*:(?!:|\/\/))/;

/** Whether a setting of a folder needs no consent. Pure. */
export function isPassive(folder: string, { key, value }: Pick<Setting, "key" | "value">): boolean {
  if (/^remote\..+\.(push)?url$/.test(key)) return SERVER_URL.test(value) || isOtherFolder(folder, value.replace(/^file:\/\//, ""));
  if (/^filter\.lfs\.(clean|smudge|process)$/.test(key)) return LFS_FILTER.test(value);
  if (key === "core.fsmonitor") return /^(true|false)$/.test(value);
  // Clones get the content of these files.
  if (/^(commit\.template|core\.(attributes|excludes)file|blame\.ignorerevsfile)$/.test(key)) {
    return /^[\w.]/.test(value) && workingPath(folder, value) !== null;
  }
  return PASSIVE_KEYS.some((keys) => keys.test(key));
}

/** Whether a path is one as `git clone` writes it. Any other may lead to a repository of the same archive, whose hooks a push runs. */
function isOtherFolder(folder: string, path: string): boolean {
  return isAbsolute(path) && !/%|\/cwd\b/.test(path) && !isWithin(folder, resolve(path));
}
