import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Agent, AgentCheck, AgentPricing, SignedInAgent, TokenPricing } from "#sdk";
import { accountText } from "../../../shared/account-text.ts";
import { isFree } from "../../../shared/price-amounts.ts";
import { SANDBOX_SWITCH, sandboxNotes } from "../../../shared/sandbox-notes.ts";
import { loadAgents } from "../gateway/agents.ts";
import { may } from "../gateway/client.ts";
import { usesMcp } from "../gateway/mcp-servers.ts";
import { rest } from "../gateway/rest.ts";
import { useIsOperator } from "../gateway/use-may-see.ts";
import { McpDialog } from "../mcp/mcp-dialog.tsx";
import { counted, formatDate } from "../page/format.ts";
import { attempt } from "../page/problems.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { ProgramList } from "../setup/program-list.tsx";
import { Button } from "../ui/button.tsx";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { containsWords } from "../ui/contains-words.ts";
import { Link } from "../ui/link.tsx";
import { ListSection } from "../ui/list-section.tsx";
import { requested } from "../ui/requested.ts";
import { PAGE, useAgents, useListed } from "../ui/use-lists.ts";
import { SignInDialog, SignOutDialog } from "./sign-in-dialogs.tsx";

const KINDS: Readonly<Record<string, string>> = { demo: "Demo", acp: "Program", ensemble: "Language model", podium: "Podium" };

/** The agent catalogue: what each agent is, what it lacks, and a button that tests it. */
export function AgentsPage(): JSX.Element {
  return (
    <SettingsFrame>
      <Agents />
      {may("credential:manage") && <ProgramList />}
    </SettingsFrame>
  );
}

function Agents(): JSX.Element {
  const isOperator = useIsOperator();
  const signedIn = useListed(async () => (isOperator ? Array.fromAsync(rest.signedInAgents.list({ limit: PAGE })) : []), isOperator);
  const list = useAgents();
  const mayManage = may("credential:manage");
  return (
    <ListSection
      title="Agents"
      description={
        mayManage
          ? "Agents that sessions can use. Built-in ones and those of the operator are read-only."
          : "Agents that sessions can use. To add one, ask an owner or admin of this tenant."
      }
      list={{
        ...list,
        value: list.value?.toSorted((one, other) => Number(other.editable === true) - Number(one.editable === true)) ?? null,
      }}
      action={
        mayManage && (
          <Link to={{ page: "setup" }} class="button primary">
            Add an agent
          </Link>
        )
      }
      searchLabel="Find an agent"
      matches={({ agentType, title, description }, search) => containsWords(`${agentType} ${title} ${description}`, search)}
    >
      {(agent) => (
        <AgentRow
          key={agent.agentType}
          agent={agent}
          maySignIn={isOperator && agent.kind === "acp" && agent.editable !== true}
          signIn={signedIn.value?.find(({ agentType }) => agentType === agent.agentType)}
          onSignInChange={signedIn.reload}
          onDelete={list.reload}
        />
      )}
    </ListSection>
  );
}

type Test = "running" | Pick<AgentCheck, "ready" | "message" | "account">;

interface AgentRowProps {
  readonly agent: Agent;
  readonly maySignIn: boolean;
  /** The operator's sign-in; undefined if there is none. */
  readonly signIn: SignedInAgent | undefined;
  readonly onSignInChange: () => void;
  readonly onDelete: () => void;
}

function AgentRow({ agent, maySignIn, signIn, onSignInChange, onDelete }: AgentRowProps): JSX.Element {
  const { agentType, title, description, problem, models = [], pricing } = agent;
  const [test, setTest] = useState<Test | null>(null);
  const [signing, setSigning] = useState<"in" | "out" | null>(null);
  const closeSignIn = () => {
    setSigning(null);
    setTest(null);
    onSignInChange();
  };
  const isFailing = test === null ? problem !== undefined : test !== "running" && !test.ready;
  const takesOwn = may("session:create") && (agent.kind === "acp" || agent.personalCredentials !== undefined);
  const [isShowingMcp, setShowingMcp] = useState(false);
  const [isDeleting, setDeleting] = useState(false);
  const run = async () => {
    setTest("running");
    try {
      setTest((await rest.agents.check({ agentType })).body);
    } catch (error) {
      setTest({ ready: false, message: (error as Error).message });
    }
  };
  return (
    <div class="setting wraps">
      <div>
        <span dir="auto">{title}</span> <code class="soft">{agentType}</code>
        {description !== "" && <p class="soft">{description}</p>}
        <p class="soft">
          {[...agentFacts(agent), ...(signIn === undefined ? [] : [`signed in ${formatDate(signIn.signedInAt)}`])].join(" · ")}
        </p>
        {signIn?.isUnused && <p class="bad">No session uses this sign-in, because a subscription serves only one person.</p>}
        {agent.editable !== true &&
          models.slice(1).map((other) => (
            <p key={other.model} class="soft">
              or {other.title} · {priceText(agent, other.pricing)}
            </p>
          ))}
        {pricing === undefined && agent.kind !== "demo" && may("billing:write") && (
          <p>
            <Link to={{ page: "usage" }}>Set a price, so that budgets cover it</Link>
          </p>
        )}
        <SandboxNotes agent={agent} />
        {test === null && problem !== undefined && <p class="bad">{problem}</p>}
        <div role="status">
          {test === "running" && <p class="soft">Testing… This can take half a minute.</p>}
          {test !== null && test !== "running" && (
            <p class={test.ready ? "good" : "bad"}>{test.ready ? "Works." : (test.message ?? "The agent does not work.")}</p>
          )}
          {test !== null && test !== "running" && test.account?.signedIn === true && <p class="soft">{accountText(test.account)}</p>}
        </div>
        {isFailing && takesOwn && (
          <p>
            <Link to={{ page: "myKeys" }}>Use your own key or sign-in</Link>
          </p>
        )}
      </div>
      {maySignIn && signIn === undefined && (
        <Button aria-label={`Sign in ${title}`} onClick={() => setSigning("in")}>
          Sign in
        </Button>
      )}
      {signIn?.isUnused && (
        <Button
          aria-label={`Make it mine: ${title}`}
          onClick={() => attempt(rest.signedInAgents.claim({ agentType }).finally(closeSignIn))}
        >
          Make it mine
        </Button>
      )}
      {signIn !== undefined && (
        <Button aria-label={`Sign out ${title}`} onClick={() => setSigning("out")}>
          Sign out
        </Button>
      )}
      {signing === "in" && <SignInDialog agent={agent} onClose={closeSignIn} />}
      {signing === "out" && <SignOutDialog agent={agent} onClose={closeSignIn} />}
      {usesMcp(agent) && (
        <Button aria-label={`MCP servers of ${title}`} onClick={() => setShowingMcp(true)}>
          MCP servers
        </Button>
      )}
      {isShowingMcp && <McpDialog owner={{ agentType }} onClose={() => setShowingMcp(false)} />}
      {may("session:create") && (
        <Button disabled={test === "running"} aria-label={`Test ${title}`} onClick={() => void run()}>
          Test
        </Button>
      )}
      {agent.editable === true && may("credential:manage") && (
        <>
          <Link to={{ page: "editAgent", agentType }} class="button" aria-label={`Edit ${title}`}>
            Edit
          </Link>
          <Button aria-label={`Delete ${title}`} onClick={() => setDeleting(true)}>
            Delete
          </Button>
        </>
      )}
      {isDeleting && <DeleteAgentDialog agent={agent} onDone={onDelete} onClose={() => setDeleting(false)} />}
    </div>
  );
}

function agentFacts({ kind, editable, models: [first, ...others] = [], pricing, sandbox, meteredByProxy }: Agent): string[] {
  const metering = meteredByProxy === undefined ? [] : [meteredByProxy ? "metered by the key proxy" : "not metered by the key proxy"];
  const isolation = sandbox?.state === "active" ? ["in a sandbox"] : [];
  return [
    KINDS[kind] ?? kind,
    ...(first === undefined ? [] : [first.title]),
    ...(editable && others.length > 0 ? [counted(others.length, "other model")] : []),
    editable && pricing === undefined ? "billed by its provider" : priceText({ kind, pricing }, first?.pricing),
    ...isolation,
    ...metering,
  ];
}

/** Formats a price as it was entered, without rounding. */
function creditAmount(credits: string): string {
  return `${credits} ${credits === "1" ? "credit" : "credits"}`;
}

/** @param tokens price of one of the agent's models */
function priceText(
  { kind, pricing }: { kind: Agent["kind"]; pricing?: AgentPricing | undefined },
  tokens: TokenPricing | undefined,
): string {
  if (pricing === undefined) return kind === "demo" ? "free" : "no price";
  if (isFree(pricing)) return "free";
  const { turn = "0" } = pricing;
  const { inputTokens = "0", outputTokens = "0", cachedInputTokens, cacheWriteTokens } = tokens ?? pricing;
  const parts = [
    ...(Number(turn) === 0 ? [] : [`${creditAmount(turn)} a turn`]),
    ...(Number(inputTokens) === 0 && Number(outputTokens) === 0
      ? []
      : [`${creditAmount(inputTokens)} for 1,000 input tokens, ${outputTokens} for output`]),
    ...(cachedInputTokens === undefined ? [] : [`${cachedInputTokens} for cache reads`]),
    ...(cacheWriteTokens === undefined ? [] : [`${cacheWriteTokens} for cache writes`]),
  ];
  return parts.length === 0 ? "charged by use" : parts.join(", ");
}

/** The reasons why an agent's sessions are not fully isolated. Each has its remedy. */
function SandboxNotes({ agent }: { agent: Agent }): JSX.Element {
  return (
    <>
      {agent.sandbox?.state === "off" && agent.sandbox.cause === undefined && (
        <p class="soft">No sandbox: it works with your rights. {SANDBOX_SWITCH}</p>
      )}
      {sandboxNotes(agent.sandbox).map(({ title, cause, remedy }) => (
        <p key={cause} class="soft">
          <span class={agent.sandbox?.state === "active" ? "caution" : "bad"}>{title}.</span> {cause} {remedy}
        </p>
      ))}
    </>
  );
}

interface DeleteAgentDialogProps {
  readonly agent: Agent;
  readonly onDone: () => void;
  readonly onClose: () => void;
}

/** Deletes an agent of the tenant, after a confirmation. */
function DeleteAgentDialog({ agent: { agentType, title }, onDone, onClose }: DeleteAgentDialogProps): JSX.Element {
  const remove = async () => {
    await requested(() => rest.agents.delete({ agentType }));
    onDone();
    await loadAgents();
  };
  return (
    <ConfirmDialog title={`Delete “${title}”?`} action="Delete" isDangerous onConfirm={remove} onClose={onClose}>
      <p>Its sessions stay, but cannot start the agent again. Its key stays in Credentials until you delete it there.</p>
      <p class="soft">It is not deleted while a project, an automation or something else uses it.</p>
    </ConfirmDialog>
  );
}
