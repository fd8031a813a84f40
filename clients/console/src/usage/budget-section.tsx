import type { JSX } from "preact";
import { useId, useState } from "preact/hooks";
import type { Budget, SpendingLimits } from "#sdk";
import { enteredAmount } from "../../../shared/price-amounts.ts";
import { may } from "../gateway/client.ts";
import { displayName } from "../gateway/names.ts";
import { rest } from "../gateway/rest.ts";
import { Button } from "../ui/button.tsx";
import { Failure } from "../ui/failure.tsx";
import { Checkbox, Form, Problem, useAction } from "../ui/form.tsx";
import { Skeleton } from "../ui/status.tsx";
import { memberLabel, useMembers } from "../ui/use-lists.ts";
import { useLoaded } from "../ui/use-loaded.ts";
import { PriceFields, readPrice } from "./price-fields.tsx";

const LIMIT_LABELS = {
  day: { soft: "Warn at, a day", hard: "Limit a day" },
  month: { soft: "Warn at, a month", hard: "Limit a month" },
};

const PERIODS = ["day", "month"] as const;
const KINDS = ["soft", "hard"] as const;
/** Prefix of the names of fields for one member, whose ID may be `tenant`. */
const MEMBER = "member:";

/** The budget of the tenant, as a form for those who may change it. */
export function BudgetSection({ isCharged }: { isCharged: boolean }): JSX.Element {
  const [isSaved, setSaved] = useState(false);
  const [added, setAdded] = useState<readonly string[]>([]);
  const { value, problem, reload } = useLoaded(() => rest.billing.readBudget(), []);
  if (problem !== null) return <Failure message={problem} onRetry={reload} />;
  if (value === null) return <Skeleton lines={4} />;
  const { body: budget, etag } = value;
  const members = [...new Set([...Object.keys(budget.members ?? {}), ...added])];
  const { uncoveredAgents = [] } = budget;
  const prices = new Map(Object.entries(budget.prices ?? {}));
  const agentTypes = [...uncoveredAgents, ...prices.keys()].sort();
  const hasLimits = [budget.tenant, budget.eachMember, ...Object.values(budget.members ?? {})].some(hasAmount);
  const save = async (values: Readonly<Record<string, string>>, data: FormData) => {
    setSaved(false);
    const own = members.flatMap((userId) => {
      const limits = read(values, MEMBER + userId);
      return limits === undefined ? [] : [[userId, limits] as const];
    });
    const entered = agentTypes.flatMap((agentType) => {
      const price = readPrice(data, agentType, prices.get(agentType));
      return price === undefined ? [] : [[agentType, price] as const];
    });
    const [tenant, eachMember] = [read(values, "tenant"), read(values, "eachMember")];
    const body: Budget = {
      ...(tenant === undefined ? {} : { tenant }),
      ...(eachMember === undefined ? {} : { eachMember }),
      ...(own.length === 0 ? {} : { members: Object.fromEntries(own) }),
      prices: Object.fromEntries(entered),
      rejectUncovered: data.has("rejectUncovered"),
    };
    await rest.billing.writeBudget({ body, ...(etag === null ? {} : { ifMatch: etag }) });
    setSaved(true);
    reload();
  };
  const isReadOnly = !may("billing:write");
  const rows = (
    <>
      <Limits name="tenant" who="Everybody together" limits={budget.tenant} isReadOnly={isReadOnly} />
      <Limits name="eachMember" who="Each member" limits={budget.eachMember} isReadOnly={isReadOnly} />
      {members.map((userId) => (
        <Limits key={userId} name={MEMBER + userId} who={displayName(userId)} limits={budget.members?.[userId]} isReadOnly={isReadOnly} />
      ))}
      {agentTypes.map((agentType) => (
        <fieldset key={agentType}>
          <legend>Price of {agentType}, in credits</legend>
          <PriceFields agentType={agentType} price={prices.get(agentType)} isReadOnly={isReadOnly} />
        </fieldset>
      ))}
      <Checkbox name="rejectUncovered" disabled={isReadOnly} defaultChecked={budget.rejectUncovered ?? !(hasLimits || isReadOnly)}>
        Reject the turns of agents without a price, for members with a limit
      </Checkbox>
    </>
  );
  return (
    <section class="usage-budget" onInput={() => setSaved(false)}>
      <h2>Budget</h2>
      <p class="soft">
        Turns that would exceed a limit are rejected until the next day or month (UTC). A warning level only notifies. Only agents with a
        price count. Empty fields set no limit. Where the field of one member is empty, that of <em>Each member</em> applies.
      </p>
      {!isCharged && <p class="soft">Limits apply although turns are not charged.</p>}
      {hasLimits && uncoveredAgents.length > 0 && (
        <p class="bad">
          The budget does not cover agents without a price: {uncoveredAgents.join(", ")}. Their turns are{" "}
          {budget.rejectUncovered ? "rejected" : "not limited"}.
        </p>
      )}
      <div class="card">
        {isReadOnly ? (
          rows
        ) : (
          <Form key={etag} action="Save the budget" onSubmit={save}>
            {rows}
          </Form>
        )}
      </div>
      {isSaved && <p role="status">The budget is saved.</p>}
      {!isReadOnly && <AddMember onAdd={(userId) => setAdded([...added, userId])} />}
    </section>
  );
}

function AddMember({ onAdd }: { onAdd: (userId: string) => void }): JSX.Element {
  const [entered, setEntered] = useState("");
  const { run, problem } = useAction();
  const listId = useId();
  const members = useMembers().value ?? [];
  const add = (event: SubmitEvent) => {
    event.preventDefault();
    const named = entered.trim();
    run(async () => {
      // The limits that the member has already are stored under their ID.
      if (named !== "") onAdd(named.includes("@") ? (await rest.users.readName({ userId: named })).body.userId : named);
      setEntered("");
    });
  };
  return (
    <>
      <form class="usage-add" onSubmit={add}>
        <input
          class="input"
          aria-label="Limits for one member: Email address or user ID"
          placeholder="Email address or user ID"
          list={listId}
          value={entered}
          onInput={({ currentTarget }) => setEntered(currentTarget.value)}
        />
        <datalist id={listId}>
          {members.map((member) => (
            <option
              key={member.userId}
              value={(!member.emailUnverified && member.email) || member.userId}
              label={member.email && memberLabel(member)}
            />
          ))}
        </datalist>
        <Button type="submit">Limits for one member</Button>
      </form>
      <Problem message={problem} />
    </>
  );
}

interface LimitsProps {
  readonly name: string;
  readonly who: string;
  readonly limits: SpendingLimits | undefined;
  readonly isReadOnly: boolean;
}

function Limits({ name, who, limits, isReadOnly }: LimitsProps): JSX.Element {
  return (
    <fieldset>
      <legend>{who}</legend>
      {PERIODS.flatMap((period) =>
        KINDS.map((kind) => (
          <label key={period + kind} class="field">
            {LIMIT_LABELS[period][kind]}
            <input
              class="input"
              name={`${name} ${period} ${kind}`}
              inputMode="decimal"
              autoComplete="off"
              readOnly={isReadOnly}
              defaultValue={limits?.[period]?.[kind] ?? ""}
            />
          </label>
        )),
      )}
    </fieldset>
  );
}

function hasAmount(limits: SpendingLimits | undefined): boolean {
  return PERIODS.some((period) => KINDS.some((kind) => limits?.[period]?.[kind] !== undefined));
}

/** Returns the limits in the fields of one row; undefined if all are empty. */
function read(values: Readonly<Record<string, string>>, name: string): SpendingLimits | undefined {
  const limits: SpendingLimits = {};
  for (const period of PERIODS) {
    const set = KINDS.flatMap((kind) => {
      const amount = enteredAmount(LIMIT_LABELS[period][kind], values[`${name} ${period} ${kind}`]);
      return amount === "" ? [] : [[kind, amount] as const];
    });
    if (set.length > 0) limits[period] = Object.fromEntries(set);
  }
  return Object.keys(limits).length === 0 ? undefined : limits;
}
