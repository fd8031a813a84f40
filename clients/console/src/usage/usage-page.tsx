import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { CreditBalance, UsageGroup, UsageItem } from "#sdk";
import { roundedAmount, roundedBalance } from "../../../shared/cost-text.ts";
import { agents } from "../gateway/agents.ts";
import { identity, may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Failure } from "../ui/failure.tsx";
import { ExportButton } from "../ui/file-buttons.tsx";
import { Field, Form } from "../ui/form.tsx";
import { Select } from "../ui/select.tsx";
import { Skeleton } from "../ui/status.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { BudgetSection } from "./budget-section.tsx";
import { DayChart, UsageTable } from "./day-chart.tsx";
import { fillDays, lastDays } from "./days.ts";
import { OwnLimits } from "./own-limits.tsx";

const GROUP_TITLES = {
  user: "By person",
  session: "By session",
  project: "By project",
  agent: "By agent",
  model: "By model",
} satisfies Partial<Record<UsageGroup, string>>;

const PERIODS = [
  ["7", "Last 7 days"],
  ["30", "Last 30 days"],
  ["90", "Last 90 days"],
] as const;

const UNNAMED_GROUPS = { user: "Started by agents", session: "", project: "No project", agent: "", model: "Not reported" };

/** Number of rows in a table before the person asks for all. */
const SHOWN = 8;
const GROUPS = ["user", "project", "agent", "model"] as const satisfies readonly UsageGroup[];
const OWN_GROUPS = ["session", "project", "agent", "model"] as const satisfies readonly UsageGroup[];

interface GroupSectionProps {
  readonly by: keyof typeof GROUP_TITLES;
  readonly from: string;
  readonly isOwn: boolean;
  readonly isCharged: boolean;
}

/** Tokens and credits that the turns of the tenant have used, and its budget. */
export function UsagePage(): JSX.Element {
  return (
    <SettingsFrame>
      {identity.value !== null &&
        (may("billing:read") ? <Usage /> : <p class="soft">Owners, administrators and billing administrators see this page.</p>)}
    </SettingsFrame>
  );
}

/** Tokens and credits that the person's own turns have used. */
export function OwnUsagePage(): JSX.Element {
  return (
    <SettingsFrame>
      {identity.value !== null && (may("billing:read_own") ? <Report isOwn /> : <p class="soft">Your role does not include this page.</p>)}
    </SettingsFrame>
  );
}

function Usage(): JSX.Element {
  const balance = useLoaded(async () => (await rest.billing.balance()).body, []);
  if (balance.problem !== null) return <Failure message={balance.problem} onRetry={balance.reload} />;
  if (balance.value === null) return <Skeleton lines={6} />;
  const { charged: isCharged } = balance.value;
  return (
    <>
      <Balance balance={balance.value} onGranted={balance.reload} />
      <Report isOwn={false} charged={isCharged} />
      {isCharged && (
        <div>
          <ExportButton label="Export the ledger" name="ledger.csv" load={() => rest.billing.export()} />
        </div>
      )}
      <BudgetSection isCharged={isCharged} />
    </>
  );
}

/** @param charged whether the tenant is charged. Default: whether these turns were */
function Report({ isOwn, charged }: { isOwn: boolean; charged?: boolean }): JSX.Element {
  const [period, setPeriod] = useState("30");
  const days = lastDays(Number(period), Date.now());
  const from = days[0] ?? "";
  const byDay = useLoaded(() => readUsage("day", from, isOwn), [from]);
  if (byDay.problem !== null) return <Failure message={byDay.problem} onRetry={byDay.reload} />;
  const isCharged = charged ?? byDay.value?.some(({ credits }) => credits !== "0") ?? false;
  return (
    <>
      <section>
        <header class="list-header">
          <h2>{isOwn ? "My usage" : "Usage"}</h2>
          <Select class="input usage-period" aria-label="Period" value={period} choices={PERIODS} onChange={setPeriod} />
        </header>
        {isOwn && <OwnLimits />}
        {byDay.value === null ? <Skeleton lines={4} /> : <DayChart days={fillDays(days, byDay.value)} isCharged={isCharged} />}
        <p class="soft usage-note">Tokens and credits include the requests that name a session or draft a commit message.</p>
      </section>
      {(isOwn ? OWN_GROUPS : GROUPS).map((by) => (
        <GroupSection key={by} by={by} from={from} isOwn={isOwn} isCharged={isCharged} />
      ))}
    </>
  );
}

function GroupSection({ by, from, isOwn, isCharged }: GroupSectionProps): JSX.Element {
  const [isWhole, setWhole] = useState(false);
  const { value, problem } = useLoaded(() => readUsage(by, from, isOwn), [by, from]);
  const titles = new Map(by === "agent" ? agents.value?.map(({ agentType, title }) => [agentType, title]) : []);
  const names = useLoaded(async () => (by === "project" ? projectNames() : titles), [by, titles.size]);
  return (
    <section>
      <h2>{GROUP_TITLES[by]}</h2>
      <div class="card usage-group">
        {problem !== null && <p class="bad padded">{problem.message}</p>}
        {value === null && problem === null && <Skeleton lines={2} />}
        {value !== null && (
          <UsageTable
            items={isWhole ? value : value.slice(0, SHOWN)}
            heading={GROUP_TITLES[by].replace("By ", "").replace(/^./, (letter) => letter.toUpperCase())}
            nameless={UNNAMED_GROUPS[by]}
            isCharged={isCharged}
            {...(names.value === null ? {} : { names: names.value })}
          />
        )}
      </div>
      {value !== null && value.length > SHOWN && !isWhole && (
        <Button size="small" onClick={() => setWhole(true)}>
          Show all
        </Button>
      )}
    </section>
  );
}

/** Returns the usage since a day, in all groups. */
async function readUsage(by: UsageGroup, from: string, isOwn: boolean): Promise<UsageItem[]> {
  return Array.fromAsync(rest.billing[isOwn ? "ownUsage" : "usage"]({ by, from, limit: 200 }));
}

async function projectNames(): Promise<ReadonlyMap<string, string>> {
  const names = new Map<string, string>();
  for await (const { id, name } of rest.projects.list({ limit: 200 })) names.set(id, name);
  return names;
}

/** The credits of the tenant, with the way to grant more for those who may. */
function Balance({ balance, onGranted }: { balance: CreditBalance; onGranted: () => void }): JSX.Element {
  const [isGranting, setGranting] = useState(false);
  const grant = async ({ amount = "", note = "" }: Readonly<Record<string, string>>) => {
    await rest.billing.grant({ body: { amount: amount.trim(), note } });
    setGranting(false);
    onGranted();
  };
  return (
    <section class="card setting usage-balance">
      <div>
        {balance.charged ? (
          <>
            <h2>Available credits</h2>
            <strong class={balance.available.startsWith("-") ? "bad" : undefined}>{roundedBalance(balance.available)}</strong>
            {balance.reserved !== "0" && <p class="soft">{roundedAmount(balance.reserved)} reserved for turns that run or wait</p>}
          </>
        ) : (
          <p class="soft">Turns are not charged, because no credits were granted yet.</p>
        )}
      </div>
      {balance.mayGrant && <Button onClick={() => setGranting(true)}>Grant credits</Button>}
      {isGranting && (
        <Dialog title="Grant credits" onClose={() => setGranting(false)} isForm>
          <Form action="Grant credits" onSubmit={grant}>
            <Field label="Credits" hint="For example 250 or 0.5" name="amount" inputMode="decimal" autoComplete="off" />
            <Field label="Note (optional)" name="note" required={false} maxLength={500} autoComplete="off" />
          </Form>
        </Dialog>
      )}
    </section>
  );
}
