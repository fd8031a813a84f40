using Protocol;

namespace Diminuendo;

/**
 * The programs of a session have exceeded a limit of its sandbox. The turn continues unless its agent was killed: it then fails with
 * `AGENT_FAILED` or `AGENT_UNAVAILABLE` and this `message`, and the next turn starts the agent again.
 *
 * The whole sandbox is killed if temporary files are the cause, or at the fourth time within 10 seconds.
 */
@event
@durable
@chapter("Turns")
model SandboxLimitExceeded {
  ...SessionEvent<"sandbox.limit_exceeded">;

  /** The running turn. Absent if a program in the background has exceeded the limit between turns. */
  turnId?: TurnId;

  /**
   * - `processes`: processes and threads.
   * - `memory`: memory of the processes, and temporary files. The limit is lower while the sessions of a gateway use up its memory.
   * - `disk`: the session has written to a disk whose free space is below the reserve.
   */
  resource: "processes" | "memory" | "disk";

  /** Maximum number of processes and threads, maximum bytes of memory, or bytes that must stay free on the disk. */
  limit: Count;

  /**
   * - `program`: one program was killed, with those that it had started.
   * - `sandbox`: all programs were killed, including the agent, and the temporary files were deleted.
   * - `nothing`: the program that wrote to the disk had already finished.
   */
  killed: "program" | "sandbox" | "nothing";

  /** Name that the killed program had given itself. Present if `killed` is `program`. */
  program?: string;

  /** Setting that changes the limit: a variable such as `SANDBOX_MEMORY`, or a field of the agent's entry such as `sandbox.memory`. */
  setting: string;

  /** Explanation of all this for users. */
  message: ErrorMessage;
}
