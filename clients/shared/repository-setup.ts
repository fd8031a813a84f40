import type { RepositoryPatch, RepositorySetup } from "#sdk";

/** Names of the settings for people. */
export const SETUP_LABELS = {
  setupCommand: "Set-up command",
  copyFiles: "Files to copy",
  runCommand: "Run command",
  testCommand: "Test command",
  fixCommand: "Fix command",
  testPaths: "Test files",
  testTimeLimitMs: "Test time limit",
  branchPattern: "Branch names",
} as const satisfies Record<keyof RepositorySetup, string>;

/** A proposed setting as text, which is empty if it has no value. */
export interface SetupRow {
  readonly label: string;
  readonly value: string;
  /** The saved value; absent if it is the same. */
  readonly before?: string;
}

/** Returns the settings that are proposed or saved, each in full. Pure. */
export function setupRows(proposed: RepositorySetup, saved: RepositorySetup): SetupRow[] {
  return (Object.keys(SETUP_LABELS) as (keyof RepositorySetup)[]).flatMap((name) => {
    const [value, before] = [textOf(proposed[name]), textOf(saved[name])];
    return value === "" && before === "" ? [] : [{ label: SETUP_LABELS[name], value, ...(before !== value && { before }) }];
  });
}

function textOf(value: RepositorySetup[keyof RepositorySetup] = ""): string {
  return typeof value === "number" ? `${value / 1000} s` : [value].flat().join("\n");
}

/** Returns the change after which a repository has exactly these settings. Pure. */
export function setupPatch(settings: RepositorySetup): RepositoryPatch {
  const { setupCommand = null, copyFiles = [], runCommand = null, testCommand = null, testPaths = [], testTimeLimitMs = null } = settings;
  const { fixCommand = null, branchPattern = null } = settings;
  return { setupCommand, copyFiles, runCommand, testCommand, testPaths, testTimeLimitMs, fixCommand, branchPattern };
}
