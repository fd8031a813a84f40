import type { RepositorySetup, SetupProposal } from "../../../generated/gateway/types.ts";
import type { DetectedSetup } from "../../../packages/project-setup/detect-setup.ts";
import { accepted, differs, type FileSetup, hashOf, OWN_FILE, type SavedSetup, setupOf, violationOf } from "./setup-file.ts";

/** Paths of files with the local settings of a project. */
const LOCAL_FILES = [
  /(?:^|\/)(?:\.env(?:\.[^/]+)?|\.envrc|\.dev\.vars|\.npmrc|local\.properties|local_settings\.py|local\.settings\.json)$/,
  /\.env$|\.local\.(?:json|ya?ml|toml|ini|php|[cm]?[jt]s)$|compose\.override\.ya?ml$|appsettings\.Development\.json$/,
  /(?:^|\/)config\/(?:master\.key|database\.yml|credentials\/\w+\.key)$/,
];
/** Samples, backups, and the folders of dependencies and tools. */
const NOT_LOCAL = /[.-](?:example|sample|template|dist|bak|backup|old|orig|swp)$|~$|(?:^|\/)(?:\.[^/]*|node_modules|vendor)\/|\p{C}/u;
const PRODUCTION = /(?:^|[./_-])prod(?:uction)?(?:[._-][^/]*)?$/;
/** Maximum number of patterns in `copyFiles`, and of choices. */
const MAX_PATTERNS = 50;
const MAX_CHOICES = 200;

/** The findings in the files of a repository. */
export interface Findings {
  readonly file: FileSetup | null;
  readonly detected: DetectedSetup;
  /** Paths of the ignored files for which `isLocalFile` holds. */
  readonly localFiles: readonly string[];
}

/** Whether an ignored file has the local settings of a project, to judge by its path. Pure. */
export function isLocalFile(path: string): boolean {
  return LOCAL_FILES.some((pattern) => pattern.test(path)) && !NOT_LOCAL.test(path);
}

/** Returns the proposal for a repository. Pure. */
export function proposeSetup({ file, detected, localFiles }: Findings, saved: SavedSetup): SetupProposal {
  const wanted = localFiles.filter((path) => !PRODUCTION.test(path)).slice(0, MAX_PATTERNS);
  const copyFiles = wanted.map((path) => `/${path.replace(/[\\*?[]| $/g, "\\$&")}`);
  const isOwn = file?.path === OWN_FILE && file.problem === undefined;
  const suggested = valid({ ...detected.commands, copyFiles });
  const given = file === null || file.problem !== undefined ? setupOf(saved) : accepted(file, saved);
  const settings = isOwn ? given : setupOf(file === null ? { ...given, ...suggested } : { ...suggested, ...given });
  // The file's own set-up and fix commands apply to all packages.
  const fixed = setupOf({ setupCommand: file?.settings.setupCommand, fixCommand: file?.settings.fixCommand });
  const packages = detected.packages.map(({ path, commands }) => ({
    name: path,
    settings: setupOf({ ...settings, runCommand: null, testCommand: null, fixCommand: null, ...valid(commands), ...fixed }),
  }));
  const scripts = (file?.choices ?? []).map(({ name, settings: own }) => ({ name, settings: setupOf({ ...settings, ...own }) }));
  const left = settings.copyFiles === suggested.copyFiles && !isOwn ? localFiles.filter((path) => !wanted.includes(path)) : [];
  const notes = [
    ...(file?.notes ?? []),
    ...(file?.settings.copyFiles && saved.kind !== "folder" ? ["The files to copy are not used, because only a folder has them."] : []),
    ...(left.length > 0 ? [`Not proposed for copying: ${left.slice(0, MAX_PATTERNS).join(", ")}.`] : []),
  ];
  return {
    settings,
    choices: [...scripts, ...(isOwn ? [] : packages)].slice(0, MAX_CHOICES),
    ...(file !== null && { file: file.path }),
    ...(file?.problem !== undefined && { problem: file.problem }),
    notes,
    hash: hashOf(file),
    needsReview: needsReview(file, saved, Object.keys(settings).length + packages.length > 0),
  };
}

function needsReview(file: FileSetup | null, saved: SavedSetup, hasProposal: boolean): boolean {
  if (saved.reviewedSetups === null && Object.keys(setupOf(saved)).length === 0 && hasProposal) return true;
  return file !== null && differs(file, saved) && saved.reviewedSetups?.[0] !== hashOf(file);
}

/** Omits the settings that could not be saved, such as a command with very long paths. */
function valid(settings: RepositorySetup): RepositorySetup {
  return Object.fromEntries(Object.entries(setupOf(settings)).filter(([name, value]) => violationOf({ [name]: value }) === undefined));
}
