import type { JSX } from "preact";
import { agents } from "../gateway/agents.ts";
import { may } from "../gateway/client.ts";
import { sessions } from "../gateway/sessions.ts";
import { Link } from "../ui/link.tsx";

/** The steps that the person can take when the key or sign-in of a session's agent has failed. */
export function KeyRemedy({ sessionId }: { sessionId: string }): JSX.Element {
  const agent = agents.value?.find(({ agentType }) => agentType === sessions.value?.get(sessionId)?.session.agentType);
  const takesOwn = agent === undefined || Boolean(agent.personalCredentials?.length) || agent.kind === "acp";
  return (
    <>
      {may("credential:manage") ? (
        <Link to={{ page: "agents" }}>Check the agent.</Link>
      ) : (
        "Ask an owner or administrator to check the agent."
      )}{" "}
      {takesOwn && <Link to={{ page: "myKeys" }}>Use your own key or sign-in</Link>}
    </>
  );
}
