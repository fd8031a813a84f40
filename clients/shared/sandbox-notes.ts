import type { AgentSandbox } from "#sdk";

/** A reason why an agent's sessions are not fully isolated. */
export interface SandboxNote {
  readonly title: string;
  readonly cause: string;
  readonly remedy: string;
}

/** Returns the notes about an agent's sandbox. There are none for a full sandbox, and none if sandboxes are off in development mode. */
export function sandboxNotes(sandbox: AgentSandbox | undefined): SandboxNote[] {
  if (sandbox?.cause !== undefined) return [{ title: "No sandbox", cause: sandbox.cause, remedy: sandbox.remedy ?? "" }];
  return (sandbox?.exceptions ?? []).map(({ cause, remedy }) => ({ title: "Sandbox with an exception", cause, remedy }));
}
