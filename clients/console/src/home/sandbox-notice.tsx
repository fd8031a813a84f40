import type { JSX } from "preact";
import type { Agent } from "#sdk";
import { Link } from "../ui/link.tsx";
import { useLoaded } from "../ui/use-loaded.ts";

/** Warns operators that an agent runs without a sandbox. Others cannot change that, and find it in the list of agents. */
export function SandboxNotice({ agent }: { agent: Agent }): JSX.Element | null {
  const { value } = useLoaded(async () => (await import("../gateway/rest.ts")).rest.tenants.readOperatorStatus(), []);
  if (value?.body.isOperator !== true) return null;
  return (
    <p class="soft sandbox-notice">
      <span class="bad">{agent.title} runs without a sandbox.</span> <Link to={{ page: "agents" }}>Show cause and remedy</Link>
    </p>
  );
}
