import type { JSX } from "preact";
import { useProcesses } from "../gateway/use-processes.ts";

/** A dot while something listens on a port of a session. */
export function ListeningMark({ sessionId }: { sessionId: string }): JSX.Element | null {
  const { ports } = useProcesses(sessionId);
  return ports.length === 0 ? null : <span class="dot done" role="img" aria-label="running" />;
}
