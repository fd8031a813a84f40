const STEP = { removeWhenDone: true, cancelHint: "The job is a step of a comparison, a review or a landing. Stop that instead." } as const;

/** Options of a job that waits for a turn. An agent can wait for a person for days. After the time limit, the job begins to wait again. */
export const TURN_JOB = { timeLimit: 21 * 86_400_000, waitsFor: "agents", ...STEP } as const;
/** Options of a job that runs tests. The set-up and the test command have their own, shorter limits. */
export const COMMAND_JOB = { timeLimit: 6 * 3_600_000, waitsFor: "commands", ...STEP } as const;
/** Options of a job that only calls the owner of a session. */
export const SHORT_JOB = { timeLimit: 120_000, waitsFor: "agents", removeWhenDone: true } as const;
