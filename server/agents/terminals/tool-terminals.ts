import type { TurnOutput } from "../runtime/agent-runtime.ts";
import type { TerminalSink } from "./terminals.ts";

/** Adds a tool call to the events of its terminals. */
export function terminalSink(output: Pick<TurnOutput, "emit" | "ready">, toolCallId: string): TerminalSink {
  return {
    emit: (event) => output.emit(event.type === "terminal.stream" || event.type === "terminal.complete" ? { ...event, toolCallId } : event),
    ready: () => output.ready(),
  };
}
