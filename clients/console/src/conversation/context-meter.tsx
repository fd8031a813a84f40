import type { JSX } from "preact";
import type { ContextSize } from "#sdk";
import { counted, number, percent } from "../page/format.ts";

/** Share of the context from which on the meter draws attention. Agents compact the conversation soon after. */
const CONTEXT_NEARLY_FULL = 0.8;

/** A ring that fills with the agent's context. */
export function ContextMeter({ context: { used, size } }: { context: ContextSize }): JSX.Element {
  const share = Math.min(1, used / size);
  const tokens = `${number(used)} of ${counted(size, "token")}`;
  return (
    // biome-ignore lint/a11y/useSemanticElements: a meter element cannot be drawn as a ring
    <span
      class={`context-meter ${share >= CONTEXT_NEARLY_FULL ? "nearly-full" : ""}`}
      role="meter"
      aria-label="Context"
      aria-valuenow={Math.round(share * 100)}
      aria-valuetext={tokens}
      title={`Context: ${tokens}`}
    >
      <svg viewBox="0 0 16 16" width="16" height="16" aria-hidden="true">
        <circle cx="8" cy="8" r="6" />
        <circle cx="8" cy="8" r="6" pathLength={1} stroke-dasharray={`${share} 1`} />
      </svg>
      {percent(share)}
    </span>
  );
}
