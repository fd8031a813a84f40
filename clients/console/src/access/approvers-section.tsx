import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { attempt } from "../page/problems.ts";
import { Section } from "../settings/row.tsx";
import { roleName } from "../ui/role-name.ts";
import { Skeleton } from "../ui/status.tsx";
import { useLoaded } from "../ui/use-loaded.ts";

const APPROVER_NAMES: Readonly<Record<string, string>> = {
  session_creator: "The creator of the session",
  turn_starter: "Whoever started the turn",
};

const APPROVERS_SETTING = "sessions.approvers";

/** The tenant's choice of who approves the requests of agents. @param roles names of the roles that can run turns */
export function ApproversSection({ roles }: { roles: readonly string[] }): JSX.Element {
  const loaded = useLoaded(async () => approversIn((await rest.tenantSettings.read()).body.settings), []);
  const [changed, setChanged] = useState<readonly string[] | null>(null);
  const chosen = changed ?? loaded.value;
  const toggle = async (before: readonly string[], entry: string) => {
    const list = before.includes(entry) ? before.filter((other) => other !== entry) : [...before, entry];
    setChanged(list);
    try {
      await rest.tenantSettings.update({ body: { settings: { [APPROVERS_SETTING]: list.length === 0 ? null : list } } });
    } catch (error) {
      setChanged(before);
      throw error;
    }
  };
  // The list may name a role that was deleted.
  const entries = new Set(["session_creator", "turn_starter", ...roles.map((name) => `role:${name}`), ...(chosen ?? [])]);
  return (
    <Section
      title="Who approves requests"
      description="Only those chosen can allow what an agent asks for, or change its mode. If you choose nobody, everybody who can run turns can."
    >
      {loaded.problem !== null && <p class="bad padded">{loaded.problem.message}</p>}
      {chosen === null && loaded.problem === null && <Skeleton lines={2} />}
      {chosen !== null &&
        [...entries].map((entry) => (
          <label key={entry} class="setting">
            <span>{approverName(entry)}</span>
            <input
              type="checkbox"
              checked={chosen.includes(entry)}
              disabled={!may("config:manage")}
              onChange={() => attempt(toggle(chosen, entry))}
            />
          </label>
        ))}
    </Section>
  );
}

function approversIn(settings: Readonly<Record<string, unknown>>): readonly string[] {
  const value = settings[APPROVERS_SETTING];
  return Array.isArray(value) ? value.map(String) : [];
}

function approverName(entry: string): string {
  return APPROVER_NAMES[entry] ?? `Everybody with the role ${roleName(entry.slice("role:".length))}`;
}
