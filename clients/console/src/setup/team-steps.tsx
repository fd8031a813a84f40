import "../styles/team-steps.css";
import type { JSX } from "preact";
import type { Agent } from "#sdk";
import { identity, may } from "../gateway/client.ts";
import { hasGithub } from "../gateway/repositories.ts";
import type { Route } from "../page/routes.ts";
import { stored } from "../page/stored.ts";
import { isLoadingSources, offered } from "../repositories/source-choice.ts";
import { Button } from "../ui/button.tsx";
import { Link } from "../ui/link.tsx";
import { Skeleton } from "../ui/status.tsx";
import { useInvitations, useMembers } from "../ui/use-lists.ts";

interface Step {
  readonly title: string;
  readonly about: string;
  readonly to: Route;
}

interface TeamStepsProps {
  readonly agents: readonly Agent[];
  /** The note about demonstration agents, which the step for an agent replaces. */
  readonly offer: JSX.Element | false;
}

const REPOSITORY: Step = {
  title: "Connect a repository",
  about: "Each task gets its own branch, and can end in a pull request.",
  to: { page: "repositories" },
};
const INVITATIONS: Step = { title: "Invite your team", about: "Everybody joins by a link.", to: { page: "members" } };

/** IDs of the tenants whose steps the person has dismissed in this browser. */
const dismissed = stored("console.dismissedSteps", (json): unknown[] => (Array.isArray(json) ? json : []));

/** The steps that a team's gateway still lacks, as far as the person may take them. A list that cannot be loaded adds no step. */
export function TeamSteps({ agents, offer }: TeamStepsProps): JSX.Element {
  const [members, invitations] = [useMembers(), useInvitations()];
  const tenantId = identity.value?.tenantId;
  if (isLoadingSources.value || [members, invitations].some(({ value, problem }) => value === null && problem === null))
    return <Skeleton />;
  const agent = may("credential:manage") && agentStep(agents);
  const steps = [
    agent,
    may("integration:manage") && offered.value?.length === 0 && !hasGithub.value && REPOSITORY,
    may("member:write") && members.value?.length === 1 && invitations.value?.length === 0 && INVITATIONS,
  ].filter((step) => step !== false);
  const isShown = steps.length > 0 && !dismissed.current.value.includes(tenantId);
  return (
    <>
      {isShown && (
        <section class="team-steps" aria-labelledby="team-steps">
          <header>
            <h2 id="team-steps">Set up for your team</h2>
            <Button variant="quiet" onClick={() => dismissed.set([...dismissed.current.value, tenantId])}>
              Dismiss
            </Button>
          </header>
          <ul class="card">
            {steps.map(({ title, about, to }) => (
              <li key={title}>
                <Link to={to}>
                  <strong>{title}</strong> <span class="soft">{about}</span>
                </Link>
              </li>
            ))}
          </ul>
        </section>
      )}
      {!(isShown && agent) && offer}
    </>
  );
}

/** Returns the step that leads to a working agent; false if there is one. */
function agentStep(agents: readonly Agent[]): Step | false {
  const real = agents.filter(({ kind }) => kind !== "demo");
  const [first] = real;
  if (first === undefined) {
    return { title: "Add an agent and its key", about: "The built-in agents only play a demonstration.", to: { page: "setup" } };
  }
  return (
    real.every(({ problem }) => problem !== undefined) && {
      title: `Finish setting up ${first.title}`,
      about: first.problem ?? "",
      to: { page: "agents" },
    }
  );
}
