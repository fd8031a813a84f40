import type { Agent, AgentSettings, LandingWay, NewLanding, NewSession, Repository, RestClient, SettingValues } from "#sdk";
import { addDecimals } from "#sdk/view/decimals";
import { SCALARS } from "../../generated/gateway/scalars.ts";
import type { TaskPlan } from "../../generated/gateway/types.ts";
import { creditText } from "./cost-text.ts";
import { counted } from "./counted.ts";
import { PlanError } from "./task-plan.ts";

/** Default cost limit of a task, as a multiple of the `reserve` of its agents, which covers at least one request to the model. */
const RESERVES_PER_TASK = 100;

/** The choices that apply to each task of a plan. */
export type TaskChoices = Pick<
  NewLanding,
  "way" | "reviewer" | "skipReview" | "permissions" | "maxCost" | "maxMinutes" | "maxRounds" | "stopBeforeMerge" | "allowNoChecks" | "bots"
>;

/** Everything that a person approves with a plan, beside its tasks. */
export interface PlanTerms {
  /** The planning session. */
  readonly sessionId: string;
  /** The session of each task, in the order of the plan. */
  readonly sessions: readonly NewSession[];
  /** The choices, with the default cost limit. */
  readonly landing: TaskChoices;
  /** The terms for people. */
  readonly rows: readonly { readonly label: string; readonly value: string }[];
  readonly warnings: readonly string[];
}

const WAYS: Readonly<Record<LandingWay, string>> = {
  folder: "merged into the folder",
  remote: "pushed to the git server",
  pull_request: "through a pull request each",
};

const PERMISSIONS = {
  routine: "Edits, reading git and the repository's commands are allowed. Other requests wait for you.",
  ask: "Requests wait for you.",
  allow: "All requests are allowed.",
  reject: "All requests are rejected.",
};

/** Says who reads work that is approved in advance. Pure. @param reviewer undefined if nobody does */
export function readerText(reviewer: string | undefined): string {
  return reviewer === undefined
    ? "No person and no agent will read this work before it lands."
    : `No person will read this work before it lands. It is reviewed by ${reviewer}.`;
}

/** Words the limits of one task. Pure. */
export function limitsText({ maxRounds = 3, maxMinutes = 120, maxCost }: TaskChoices): string {
  const cost = maxCost === undefined ? "no cost limit" : `at most ${creditText(maxCost)}`;
  return `A task gets ${counted(maxRounds, "repair")}, ${counted(maxMinutes, "minute")} for each turn, and ${cost}.`;
}

/** Returns the terms on which the tasks of a checked plan would start. Creates nothing. @throws PlanError */
export async function planTerms(rest: RestClient, sessionId: string, plan: TaskPlan, choices: TaskChoices = {}): Promise<PlanTerms> {
  const [{ body: session }, { body: reported }, { body: ways }, agents, repositories] = await Promise.all([
    rest.sessions.read({ sessionId }),
    rest.sessionSettings.read({ sessionId }),
    rest.sessionDeliveryWays.read({ sessionId }),
    Array.fromAsync(rest.agents.list()),
    Array.fromAsync(rest.repositories.list()),
  ]);
  const { source, projectId, visibility = "tenant", changes } = session;
  if (source === undefined) throw new PlanError("The session has no repository in which tasks could land.");
  const base = source.remote === undefined ? source.ref : `${source.remote}/${source.ref}`;
  const settings = inheritedSettings(reported);
  const tasks = plan.tasks.map(({ agent = session.agentType, repository = source.repositoryId }) => {
    const { id, name, autoReview } = repositoryOf(repositories, repository);
    const reviewer = choices.skipReview ? [] : [agentOf(agents, choices.reviewer ?? autoReview?.agentType ?? agent)];
    const start = id === source.repositoryId ? { ref: base, ...(source.preferUpstream && { preferUpstream: true }) } : {};
    const request: NewSession = {
      ...{ agentType: agent, visibility, source: { repositoryId: id, ...start } },
      ...(projectId !== null && { projectId }),
      ...(agent === session.agentType && { settings }),
    };
    return { request, author: agentOf(agents, agent), reviewer, target: id === source.repositoryId ? `${base} of ${name}` : name };
  });
  const involved = tasks.flatMap(({ author, reviewer }) => [author, ...reviewer]);
  const maxCost = costLimit(involved, choices.maxCost);
  const listed = (names: string[]) => [...new Set(names)].join(", ");
  const landing = { ...choices, ...(maxCost !== undefined && { maxCost }) };
  // The ways of another repository are known only once it has a session.
  const offered = tasks.every(({ request }) => request.source?.repositoryId === source.repositoryId) ? ways.landingWays : undefined;
  const way = choices.way ?? offered?.[0];
  if (way !== undefined && offered?.includes(way) === false)
    throw new PlanError(`The tasks cannot land by the way ${way}. The repository offers: ${offered.join(", ")}.`);
  const reviewers = listed(tasks.flatMap(({ reviewer }) => reviewer.map(({ title }) => title)));
  const unpriced = new Set(involved.filter((agent) => !isPriced(agent)).map(({ title }) => title));
  const rows = {
    "Lands in": `${listed(tasks.map(({ target }) => target))}${way === undefined ? "" : `, ${WAYS[way]}`}`,
    Agent: listed(
      tasks.map(({ author, request }) => `${author.title}${request.settings?.modeId ? ` in the mode ${request.settings.modeId}` : ""}`),
    ),
    Review: readerText(reviewers || undefined),
    Permissions: PERMISSIONS[choices.permissions ?? "routine"],
    Limits: limitsText(landing),
    Cost:
      maxCost === undefined
        ? `No limit, because ${listed([...unpriced])} ${unpriced.size === 1 ? "has" : "have"} no price. Only repairs and time are limited.`
        : `At most ${creditText(multiplied(maxCost, tasks.length))} in total.`,
  };
  const hasUnlanded = source.includeUncommitted || ((changes?.files ?? 0) > 0 && session.landing?.state !== "landed");
  return {
    sessionId,
    sessions: tasks.map(({ request }) => request),
    landing: { ...landing, ...(way !== undefined && { way }) },
    rows: Object.entries(rows).map(([label, value]) => ({ label, value })),
    warnings: hasUnlanded ? [`This session has changes that are not in ${base}. The tasks will not see them.`] : [],
  };
}

/** Returns the mode and options of a session for its tasks, without a mode for planning, in which they could change nothing. Pure. */
export function inheritedSettings({ modes, options }: Pick<AgentSettings, "modes" | "options">): SettingValues {
  const canEdit = (mode: unknown) => mode !== "plan" && mode !== "read-only";
  const kept = options.filter(({ value }) => canEdit(value));
  return {
    ...(modes && canEdit(modes.currentModeId) && { modeId: modes.currentModeId }),
    ...(kept.length > 0 && { options: Object.fromEntries(kept.map(({ optionId, value }) => [optionId, value])) }),
  };
}

function isPriced({ pricing }: Agent): boolean {
  return Number(pricing?.reserve) > 0;
}

function costLimit(agents: readonly Agent[], chosen: string | undefined): string | undefined {
  const free = agents.find(({ pricing }) => pricing === undefined);
  if (chosen !== undefined && !new RegExp(SCALARS.CreditAmount.pattern).test(chosen))
    throw new PlanError(`The cost limit must be a positive number of credits, not ${chosen}.`);
  if (chosen !== undefined && free !== undefined) throw new PlanError(`${free.title} has no price, so its cost cannot be limited.`);
  if (chosen !== undefined || free !== undefined || !agents.some(isPriced)) return chosen;
  const [highest = "0"] = agents.map(({ pricing }) => pricing?.reserve ?? "0").sort((a, b) => Number(b) - Number(a));
  return multiplied(highest, RESERVES_PER_TASK);
}

function multiplied(amount: string, times: number): string {
  return Array.from({ length: times }, () => amount).reduce(addDecimals, "0");
}

function agentOf(agents: readonly Agent[], wanted: string): Agent {
  const found = agents.find(({ agentType }) => agentType === wanted);
  if (found === undefined)
    throw new PlanError(`No agent has the type ${wanted}. There are: ${agents.map(({ agentType }) => agentType).join(", ")}.`);
  return found;
}

function repositoryOf(repositories: readonly Repository[], wanted: string): Repository {
  const [found, other] = repositories.filter(({ id, name }) => id === wanted || name === wanted);
  if (found === undefined) throw new PlanError(`${wanted} is not a registered repository.`);
  if (other !== undefined) throw new PlanError(`Several repositories are named ${wanted}. Give the ID.`);
  return found;
}
