using Protocol;

namespace Diminuendo;

/** ID of a process that the gateway runs for a session. */
scalar ProcessId extends Uuid;

/** The gateway has started a command in the workspace. */
@event
@durable
@chapter("Sessions")
model ProcessStarted {
  ...SessionEvent<"process.started">;
  processId: ProcessId;

  /** `setup` is the `setupCommand` of the session's repository. The first turn waits for it. */
  purpose: string | "setup";

  /** The command line. */
  command: string;
}

/** Output of a running command, without secrets. */
@event
@durable
@chapter("Sessions")
model ProcessOutput {
  ...SessionEvent<"process.output">;
  processId: ProcessId;

  /** Next part of the standard output and standard error. */
  data: string;
}

/** A command of `process.started` has ended. */
@event
@durable
@chapter("Sessions")
model ProcessExited {
  ...SessionEvent<"process.exited">;
  processId: ProcessId;

  /** Exit code; null if the command was killed or could not be started. */
  exitCode: int32 | null;

  /** Reason why there is no exit code. */
  message?: ErrorMessage;
}
