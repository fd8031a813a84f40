import type { JSX } from "preact";
import type { Agent } from "#sdk";
import { sandboxNotes } from "../../../shared/sandbox-notes.ts";

/** The reasons why an agent's sessions are not fully isolated. Each has its remedy. */
export function SandboxNotes({ agent }: { agent: Agent }): JSX.Element {
  return (
    <>
      {sandboxNotes(agent.sandbox).map(({ title, cause, remedy }) => (
        <p key={cause} class="soft">
          <span class={agent.sandbox?.state === "active" ? "caution" : "bad"}>{title}.</span> {cause} {remedy}
        </p>
      ))}
    </>
  );
}
