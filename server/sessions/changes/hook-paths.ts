/** Folders in which hook managers and conventions keep hooks. */
const HOOK_FOLDER = /(^|\/)\.(husky|githooks|git-hooks|git_hooks|hooks|lefthook|lefthook-local|cargo-husky)(\/|$)/i;
/** Files that configure hook managers. */
const HOOK_CONFIG =
  /(^|\/)(\.?(lefthook(-local)?|simple-git-hooks)\.\w+|\.pre-commit-config\.ya?ml|\.overcommit\.yml|\.(husky|lintstaged)rc(\.\w+)?|(husky|lint-staged)\.config\.\w+)$/i;

/**
 * Whether a file is a git hook or configures hooks. Ignores case, as some file systems do. Pure.
 *
 * @param hooksPath `core.hooksPath` of the repository's folder, relative to it; null if there is none
 */
export function isHook(path: string, hooksPath: string | null): boolean {
  if (HOOK_FOLDER.test(path) || HOOK_CONFIG.test(path)) return true;
  return hooksPath !== null && `${path}/`.toLowerCase().startsWith(`${hooksPath.toLowerCase()}/`);
}
