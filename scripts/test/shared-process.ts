/* The state that the test files of a worker share. */

/** Matches a test file whose fake timers or variables would also reach whatever else runs in its process. */
export const CHANGES_GLOBALS = /\bvi\.(useFakeTimers|stubEnv)\(/;

export const sharedProcess = {
  /** False during a file that changes globals. Such a file starts nothing that outlives it. */
  isSharing: true,
  /** Functions that stop what runs for several files. */
  stops: new Set<() => Promise<void>>(),
};
