import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import type { DeliveryWays, LandingWay, NewLanding, Session } from "#sdk";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import { agents } from "../gateway/agents.ts";
import { may } from "../gateway/client.ts";
import { agentChoices } from "../shell/features-in-use.ts";
import { Choice, FieldRow } from "../ui/fields.tsx";
import { Checkbox, Field } from "../ui/form.tsx";
import { SelectField } from "../ui/select-field.tsx";

const WAYS = { folder: "Merge into my folder", remote: "Merge and push", pull_request: "Merge a pull request" };
const PERMISSIONS = [
  ["routine", "Allow edits, tests and reading git"],
  ["ask", "Ask me"],
  ["allow", "Allow everything"],
  ["reject", "Reject everything"],
] as const;

/** Returns the ways in which the person may land a session, the most useful one first. */
export function landingWaysOf({ pullRequest }: Session, { ways, landingWays = [], testCommand }: DeliveryWays): LandingWay[] {
  const preferred = pullRequest?.state === "open" || testCommand === undefined ? "pull_request" : ways[0] === "merge" && "folder";
  const allowed = landingWays.filter((way) => way !== "remote" || may("credential:manage"));
  return allowed.sort((a, b) => Number(b === preferred) - Number(a === preferred));
}

/** Returns the request for the values of a form with `LandingFields`. Pure. */
export function landingOf(way: LandingWay, values: Partial<Record<string, string>>): NewLanding {
  const { message, title, body, maxRounds, maxCost, permissions, stopBeforeMerge, allowNoChecks, bots, reviewer } = values;
  return {
    way,
    maxRounds: Number(maxRounds),
    permissions: PERMISSIONS.find(([value]) => value === permissions)?.[0] ?? "routine",
    stopBeforeMerge: stopBeforeMerge === "on",
    allowNoChecks: allowNoChecks === "on",
    ...(message && { commitMessage: message }),
    ...(title && { title, body: body ?? "" }),
    ...(maxCost && { maxCost }),
    ...(reviewer && { reviewer }),
    ...(bots && { bots: bots.match(/[^\s,@]+/g) ?? [] }),
  };
}

interface LandingFieldsProps {
  readonly way: LandingWay;
  readonly ways: readonly LandingWay[];
  readonly hasTests: boolean;
  readonly agentTypes: readonly string[];
  /** The request of an earlier attempt. */
  readonly preset?: NewLanding | undefined;
  readonly onWay: (way: LandingWay) => void;
  /** The fields of work that is approved in advance. They replace the reviewer of repairs. */
  readonly children?: ComponentChildren;
}

/** The way and the limits of a landing. */
export function LandingFields({ way, ways, hasTests, agentTypes, preset = {}, onWay, children }: LandingFieldsProps): JSX.Element {
  const { maxRounds = 3, maxCost, permissions = "routine", stopBeforeMerge = !may("credential:manage"), allowNoChecks, bots } = preset;
  const [reviewer, setReviewer] = useState(preset.reviewer ?? "");
  const hasPrice = agents.value?.some(({ agentType, pricing }) => pricing && agentTypes.includes(agentType));
  return (
    <>
      <FieldRow>
        <Choice label="Way" value={way} choices={ways.map((each) => [each, WAYS[each]])} onChange={onWay} />
        <Field label="Rounds of repair" name="maxRounds" type="number" min={0} defaultValue={String(maxRounds)} />
        {hasPrice && (
          <Field label="Cost limit in credits" name="maxCost" required={false} defaultValue={maxCost} {...SCALARS.CreditAmount} />
        )}
      </FieldRow>
      {children}
      {!children && may("session:create") && (
        <Choice
          label="New code in a repair is read by"
          value={reviewer}
          choices={[["", "The repository's reviewer, or else me"], ...agentChoices(reviewer)]}
          onChange={setReviewer}
        />
      )}
      <input type="hidden" name="reviewer" value={reviewer} />
      <SelectField
        label={`Requests for permission${children ? "" : " during a repair"}`}
        name="permissions"
        value={permissions}
        choices={PERMISSIONS}
      />
      {children && !hasPrice && <p class="soft">The agent has no price, so only rounds and minutes limit its cost.</p>}
      {way === "pull_request" && (
        <>
          <Checkbox name="stopBeforeMerge" defaultChecked={stopBeforeMerge}>
            Stop before the merge
          </Checkbox>
          <Checkbox name="allowNoChecks" defaultChecked={allowNoChecks} disabled={!hasTests}>
            Land even if no check appears{!hasTests && " (needs a test command)"}
          </Checkbox>
          <Field label="Bots whose comments the agent gets" name="bots" required={false} defaultValue={bots?.join(", ")} />
        </>
      )}
    </>
  );
}

/** The agreement that pull requests use the person's own login at a server. */
export function LoginField({ url, isDisabled = false }: { url: string; isDisabled?: boolean }): JSX.Element {
  return (
    <Field
      label="Use my own login for pull requests at"
      hint="The token comes from gh, glab or git, goes only there, and is not stored. Agents without a sandbox can read it anyway. Withdraw this under Repositories."
      name="ownLogin"
      disabled={isDisabled}
      type="url"
      defaultValue={url}
      autoComplete="off"
    />
  );
}
