/** Exit codes of the commands. */
export const EXIT = {
  done: 0,
  failed: 1,
  usage: 2,
  unreachable: 3,
  unauthorized: 4,
  unfinished: 5,
  needsAnswer: 6,
  interrupted: 130,
  brokenPipe: 141,
} as const;

export type ExitCode = (typeof EXIT)[keyof typeof EXIT];

/** Meanings for the help and the documentation. */
export const EXIT_MEANINGS: readonly (readonly [code: ExitCode, meaning: string])[] = [
  [EXIT.done, "the command succeeded; for `run`, the agent finished"],
  [EXIT.failed, "the turn or the command failed, or `doctor` found a problem"],
  [EXIT.usage, "invalid command line"],
  [EXIT.unreachable, "the gateway cannot be reached"],
  [EXIT.unauthorized, "the token is missing, invalid or expired, or lacks a permission"],
  [
    EXIT.unfinished,
    "the agent did not finish: the turn was stopped, reached a limit or was rejected by the agent; or a landing is held or stopped",
  ],
  [EXIT.needsAnswer, "for `sessions wait`: the agent waits for an answer"],
  // Shells report a process that a signal has ended as 128 plus its number.
  [EXIT.interrupted, "interrupted by Ctrl-C"],
  [EXIT.brokenPipe, "the reader of the output closed it, as `head` does"],
];
