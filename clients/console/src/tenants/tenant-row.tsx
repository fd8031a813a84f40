import type { JSX } from "preact";
import type { Tenant, TenantState } from "#sdk";
import { dateOf } from "../page/format.ts";
import { tenantsText as text } from "../texts/tenants.ts";
import { Menu } from "../ui/menu.tsx";
import { Dot } from "../ui/status.tsx";

export type TenantAction = "edit" | "invite" | "suspend" | "resume" | "archive" | "purge";

/** Actions in each state, in the order of the menu. */
const ACTIONS: Readonly<Record<TenantState, readonly TenantAction[]>> = {
  active: ["edit", "invite", "suspend", "archive", "purge"],
  suspended: ["resume", "edit", "archive", "purge"],
  archived: ["resume", "edit", "purge"],
  purging: [],
  purged: [],
};

const LABELS: Readonly<Record<TenantAction, string>> = {
  edit: text.edit,
  invite: text.invite,
  suspend: text.suspend.action,
  resume: text.resume,
  archive: text.archive.action,
  purge: text.purge,
};

/** A tenant with its state and totals, and what can be done with it. */
export function TenantRow({ tenant, onAction }: { tenant: Tenant; onAction: (action: TenantAction) => void }): JSX.Element {
  const { id, name, note, state, flags, totals, purge, stateChangedAt } = tenant;
  const actions = ACTIONS[state].filter((action) => action !== "invite" || totals?.members === 0);
  const isKept = actions.length > 0;
  const facts = [
    ...(name === id ? [] : [id]),
    ...(isKept ? [totals === undefined ? text.unreadable : text.totals(totals)] : []),
    ...(flags.length === 0 ? [] : [text.flagsOn(flags)]),
    ...(purge === undefined || purge.error !== undefined ? [] : [text.step(purge.step)]),
  ];
  return (
    <div class="setting job">
      <div class="job-body">
        <p class="job-name">
          {state === "suspended" && <Dot state="needs-you" />}
          {state === "purging" && <Dot state="working" />}
          <span class="breakable" dir="auto">
            {name}
          </span>
          <span class="soft">
            {state === "active" ? text.states[state] : `${text.states[state]} ${text.since(dateOf(stateChangedAt))}`}
          </span>
        </p>
        {note !== "" && <p dir="auto">{note}</p>}
        {purge?.error !== undefined && <p class="bad">{text.stepFailed(purge.step, purge.error)}</p>}
        {facts.length > 0 && <p class="soft facts">{facts.join(" · ")}</p>}
      </div>
      {isKept && (
        <Menu label={text.actionsFor(name)} icon="more">
          {actions.map((action) => (
            <button key={action} type="button" onClick={() => onAction(action)}>
              {LABELS[action]}
            </button>
          ))}
        </Menu>
      )}
    </div>
  );
}
