import type { PrivateHome } from "../process/isolation.ts";
import type { Sandbox } from "../process/sandbox.ts";
import type { AgentContext } from "../runtime/agent-runtime.ts";
import { SignInCopies } from "./sign-in-copies.ts";

/** Returns a sandbox whose home has its sign-in files from the first program until it is closed. */
export function withSignIns(sandbox: Sandbox, home: PrivateHome | undefined, warn: AgentContext["warn"]): Sandbox {
  if (home?.signIns === undefined) return sandbox;
  const copies = new SignInCopies(home.path, home.signIns, (error) => warn("copying a sign-in failed", { reason: String(error) }));
  return {
    start: (command) => copies.open().then(() => sandbox.start(command)),
    adaptServer: (server) => sandbox.adaptServer?.(server) ?? server,
    processes: (variable) => sandbox.processes(variable),
    signal: (ids, signal) => sandbox.signal(ids, signal),
    async close() {
      // A program whose start waits for the files must not outlive this call.
      await copies.settled;
      await sandbox.close();
      await copies.close();
    },
  };
}
