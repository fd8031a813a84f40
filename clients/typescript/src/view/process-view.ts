import type { ProcessExited, ProcessStarted } from "../generated/types.ts";
import { omitUndefined } from "./omit-undefined.ts";
import type { TerminalView, WorkspaceEvent } from "./session-view.ts";
import { joinOutput } from "./terminal-output.ts";

/** A command that the gateway runs for a session, such as the set-up command of its repository. */
export interface ProcessView {
  readonly terminal: TerminalView;
  /** Absent while the command is running. */
  readonly end?: ProcessExited;
}

/** Returns the output and the end of a process. Pure. */
export function processOf(events: readonly WorkspaceEvent[], { processId: id }: ProcessStarted): ProcessView {
  const own = events.filter((event) => "processId" in event && event.processId === id);
  const text = own.map((event) => (event.type === "process.output" ? event.data : "")).join("");
  const end = own.find((event) => event.type === "process.exited");
  const ending = omitUndefined({ hasEnded: end !== undefined, exitCode: end?.exitCode ?? undefined });
  return { terminal: { id, ...joinOutput({ text: "" }, { text }), ...ending }, ...omitUndefined({ end }) };
}
