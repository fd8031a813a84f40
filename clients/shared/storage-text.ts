import type { DiskSpace, FreedStorage, StorageKinds, WorkspaceState } from "#sdk";
import { sizeText } from "#sdk/view/size-text";
import { counted } from "./counted.ts";

const KINDS: Readonly<Record<keyof StorageKinds, string>> = {
  workspaces: "Workspaces",
  history: "Conversations and checkpoints",
  mirrors: "Mirrors of repositories",
  caches: "Package caches",
  other: "Uploads and other data",
};

export const WORKSPACE_STATES: Readonly<Record<WorkspaceState, string>> = {
  full: "can be freed",
  reduced: "only what cannot be rebuilt is left",
  noSetup: "dependencies stay without a successful set-up command",
  noGit: "files stay without a git repository",
  inPlace: "folders used in place are left alone",
  busy: "in use, try again later",
  failed: "failed, see the gateway's log",
};

/** Returns the name and the size of each kind that is present. Pure. */
export function kindRows(bytes: StorageKinds): [name: string, size: string][] {
  return Object.entries(KINDS).flatMap(([kind, name]) => {
    const size = bytes[kind as keyof StorageKinds];
    return size === undefined ? [] : [[name, sizeText(size)]];
  });
}

/** Returns sentences on how much was freed, and why the rest was not. Pure. */
export function freedLines({ freedBytes, workspaces }: FreedStorage): string[] {
  return [
    freedBytes === 0 ? "Nothing was freed." : `Freed ${sizeText(freedBytes)}.`,
    ...workspaces.map(({ state, count }) => `${counted(count, "session")}: ${WORKSPACE_STATES[state]}.`),
  ];
}

export function diskText(disk: DiskSpace | null): string {
  return disk === null
    ? "The free disk space is unknown."
    : `The disk has ${sizeText(disk.freeBytes)} of ${sizeText(disk.sizeBytes)} free.`;
}
