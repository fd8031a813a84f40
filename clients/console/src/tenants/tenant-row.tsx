import type { JSX } from "preact";
import type { Tenant, TenantState, TenantTotals } from "#sdk";
import { bytes, counted, formatDate } from "../page/format.ts";
import { Menu, MenuItem } from "../ui/menu.tsx";
import { Dot } from "../ui/status.tsx";

/** Names of the states of a tenant. */
export const STATE_NAMES: Record<TenantState, string> = {
  active: "Active",
  suspended: "Suspended",
  archived: "Archived",
  purging: "Being purged",
  purged: "Purged",
};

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
  edit: "Edit",
  invite: "Invite the first owner",
  suspend: "Suspend",
  resume: "Resume",
  archive: "Archive",
  purge: "Purge",
};

/** A tenant with its state and totals, and what can be done with it. */
export function TenantRow({ tenant, onAction }: { tenant: Tenant; onAction: (action: TenantAction) => void }): JSX.Element {
  const { id, name, note, state, flags, totals, purge, stateChangedAt } = tenant;
  const actions = ACTIONS[state].filter((action) => action !== "invite" || totals?.members === 0);
  const isKept = actions.length > 0;
  const facts = [
    ...(name === id ? [] : [id]),
    ...(isKept ? [totals === undefined ? "Its database cannot be read." : totalsText(totals)] : []),
    ...(flags.length === 0 ? [] : [`Flags: ${flags.join(", ")}`]),
    ...(purge === undefined || purge.error !== undefined ? [] : [`Step: ${purge.step}`]),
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
          <span class="soft">{state === "active" ? STATE_NAMES[state] : `${STATE_NAMES[state]} since ${formatDate(stateChangedAt)}`}</span>
        </p>
        {note !== "" && <p dir="auto">{note}</p>}
        {purge?.error !== undefined && (
          <p class="bad">
            The step “{purge.step}” failed, and is repeated. {purge.error}
          </p>
        )}
        {facts.length > 0 && <p class="soft facts">{facts.join(" · ")}</p>}
      </div>
      {isKept && (
        <Menu label={`Actions for ${name}`} icon="more">
          {actions.map((action) => (
            <MenuItem key={action} onClick={() => onAction(action)}>
              {LABELS[action]}
            </MenuItem>
          ))}
        </Menu>
      )}
    </div>
  );
}

/** Formats the amounts that a tenant holds. */
export function totalsText({ members, sessions, files, fileBytes }: TenantTotals): string {
  const size = files === 0 ? "" : `, ${bytes(fileBytes)}`;
  return `${counted(members, "member")} · ${counted(sessions, "session")} · ${counted(files, "file")}${size}`;
}
