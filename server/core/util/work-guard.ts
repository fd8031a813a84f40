/** Holds the work for sessions while another gateway may take them over. */
export interface WorkGuard {
  /** Whether no work may begin now. */
  readonly isHeld: boolean;
  /** Resolves when `isHeld` may have changed. */
  changed(): Promise<void>;
  /** Variables by which the guard finds the processes that have left their group. */
  readonly environment: Readonly<Record<string, string>>;
  /** Prepares the guard for processes. Work is held until it is ready for them. */
  expectProcesses(): void;
  /** Adds a process group. Returns a function to call when it has ended. */
  watch(group: number): () => void;
}

let installed: WorkGuard | null = null;

/** Sets the guard of this process. It is global, so that no code can start a program or write a file without it. */
export function installWorkGuard(guard: WorkGuard | null): void {
  installed = guard;
}

/** Returns the guard of this process; null if no other gateway can take over. */
export function workGuard(): WorkGuard | null {
  return installed;
}

/** Resolves when work may begin. Await it directly before each step that changes files or starts something for a session. */
export async function whenNotHeld(): Promise<void> {
  while (installed?.isHeld) await installed.changed();
}
