import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Agent, AgentCheck, AgentPricing, TokenPricing } from "#sdk";
import { accountText } from "../../../shared/account-text.ts";
import { isFree } from "../../../shared/price-amounts.ts";
import { may } from "../gateway/client.ts";
import { usesMcp } from "../gateway/mcp-servers.ts";
import { rest } from "../gateway/rest.ts";
import { useIsOperator } from "../gateway/use-may-see.ts";
import { McpDialog } from "../mcp/mcp-dialog.tsx";
import { dateOf } from "../page/format.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { agentsText as text } from "../texts/agents.ts";
import { text as general } from "../texts/en.ts";
import { containsWords } from "../ui/contains-words.ts";
import { Link } from "../ui/link.tsx";
import { ListSection } from "../ui/list-section.tsx";
import { all, PAGE, useAgents, useListed } from "../ui/use-lists.ts";
import { DeleteDialog } from "./delete-dialog.tsx";
import { SandboxNotes } from "./sandbox-notes.tsx";
import { SignInDialog } from "./sign-in-dialog.tsx";
import { SignOutDialog } from "./sign-out-dialog.tsx";

/** The agent catalogue: what each agent is, what it lacks, and a button that tests it. */
export function AgentsPage(): JSX.Element {
  return (
    <SettingsFrame>
      <Agents />
    </SettingsFrame>
  );
}

function Agents(): JSX.Element {
  const isOperator = useIsOperator();
  const signedIn = useListed(async () => (isOperator ? all(rest.signedInAgents.list({ limit: PAGE })) : []), isOperator);
  const list = useAgents();
  const mayManage = may("credential:manage");
  return (
    <ListSection
      title={general.agents}
      description={mayManage ? text.why : text.whyForMembers}
      list={{
        ...list,
        value: list.value?.toSorted((one, other) => Number(other.editable === true) - Number(one.editable === true)) ?? null,
      }}
      action={
        mayManage && (
          <Link to={{ page: "setup" }} class="button primary">
            {text.add}
          </Link>
        )
      }
      searchLabel={text.find}
      matches={({ agentType, title, description }, search) => containsWords(`${agentType} ${title} ${description}`, search)}
    >
      {(agent) => (
        <AgentRow
          key={agent.agentType}
          agent={agent}
          maySignIn={isOperator && agent.kind === "acp" && agent.editable !== true}
          signedInAt={signedIn.value?.find(({ agentType }) => agentType === agent.agentType)?.signedInAt}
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
  /** Time of its sign-in for all tenants; undefined if it has none. */
  readonly signedInAt: string | undefined;
  readonly onSignInChange: () => void;
  readonly onDelete: () => void;
}

function AgentRow({ agent, maySignIn, signedInAt, onSignInChange, onDelete }: AgentRowProps): JSX.Element {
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
          {[...factsOf(agent), ...(signedInAt === undefined ? [] : [text.signedInForAll(dateOf(signedInAt))])].join(" · ")}
        </p>
        {agent.editable !== true &&
          models.slice(1).map((other) => (
            <p key={other.model} class="soft">
              {text.otherModel(other.title)} · {priceOf(agent, other.pricing)}
            </p>
          ))}
        {pricing === undefined && agent.kind !== "demo" && may("billing:write") && (
          <p>
            <Link to={{ page: "usage" }}>{text.setPrice}</Link>
          </p>
        )}
        <SandboxNotes agent={agent} />
        {test === null && problem !== undefined && <p class="bad">{problem}</p>}
        <div role="status">
          {test === "running" && <p class="soft">{text.testing}</p>}
          {test !== null && test !== "running" && (
            <p class={test.ready ? "good" : "bad"}>{test.ready ? text.works : (test.message ?? text.fails)}</p>
          )}
          {test !== null && test !== "running" && test.account?.signedIn === true && <p class="soft">{accountText(test.account)}</p>}
        </div>
        {isFailing && takesOwn && (
          <p>
            <Link to={{ page: "myKeys" }}>{general.useOwnKey}</Link>
          </p>
        )}
      </div>
      {maySignIn && signedInAt === undefined && (
        <button type="button" class="button" aria-label={text.signInAgentForAll(title)} onClick={() => setSigning("in")}>
          {text.signInForAll}
        </button>
      )}
      {signedInAt !== undefined && (
        <button type="button" class="button" aria-label={text.signOutAgent(title)} onClick={() => setSigning("out")}>
          {text.signOut}
        </button>
      )}
      {signing === "in" && <SignInDialog agent={agent} onClose={closeSignIn} />}
      {signing === "out" && <SignOutDialog agent={agent} onClose={closeSignIn} />}
      {usesMcp(agent) && (
        <button type="button" class="button" aria-label={text.mcpServersOf(title)} onClick={() => setShowingMcp(true)}>
          {general.mcpServers}
        </button>
      )}
      {isShowingMcp && <McpDialog owner={{ agentType }} onClose={() => setShowingMcp(false)} />}
      {may("session:create") && (
        <button type="button" class="button" disabled={test === "running"} aria-label={text.testAgent(title)} onClick={() => void run()}>
          {text.test}
        </button>
      )}
      {agent.editable === true && may("credential:manage") && (
        <>
          <Link to={{ page: "editAgent", agentType }} class="button" aria-label={text.editAgent(title)}>
            {text.edit}
          </Link>
          <button type="button" class="button" aria-label={text.deleteAgent(title)} onClick={() => setDeleting(true)}>
            {text.delete}
          </button>
        </>
      )}
      {isDeleting && <DeleteDialog agent={agent} onDone={onDelete} onClose={() => setDeleting(false)} />}
    </div>
  );
}

function factsOf({ kind, editable, models: [first, ...others] = [], pricing, sandbox, meteredByProxy }: Agent): string[] {
  const metering = meteredByProxy === undefined ? [] : [meteredByProxy ? text.metered : text.notMetered];
  const isolation = sandbox?.state === "active" ? [text.inSandbox] : [];
  return [
    text.kinds[kind] ?? kind,
    ...(first === undefined ? [] : [first.title]),
    ...(editable && others.length > 0 ? [text.moreModels(others.length)] : []),
    editable && pricing === undefined ? text.billedByProvider : priceOf({ kind, pricing }, first?.pricing),
    ...isolation,
    ...metering,
  ];
}

/** @param tokens price of one of the agent's models */
function priceOf({ kind, pricing }: { kind: Agent["kind"]; pricing?: AgentPricing | undefined }, tokens: TokenPricing | undefined): string {
  if (pricing === undefined) return kind === "demo" ? text.free : text.noPrice;
  if (isFree(pricing)) return text.free;
  const { turn = "0" } = pricing;
  const { inputTokens = "0", outputTokens = "0", cachedInputTokens, cacheWriteTokens } = tokens ?? pricing;
  const parts = [
    ...(Number(turn) === 0 ? [] : [text.perTurn(turn)]),
    ...(Number(inputTokens) === 0 && Number(outputTokens) === 0 ? [] : [text.perTokens(inputTokens, outputTokens)]),
    ...(cachedInputTokens === undefined ? [] : [text.perCacheRead(cachedInputTokens)]),
    ...(cacheWriteTokens === undefined ? [] : [text.perCacheWrite(cacheWriteTokens)]),
  ];
  return parts.length === 0 ? text.priced : parts.join(", ");
}
