import type { JSX } from "preact";
import type { ApiKey } from "#sdk";
import { now } from "../page/clock.ts";
import { clockTime, counted, formatDate } from "../page/format.ts";
import { Menu, MenuItem } from "../ui/menu.tsx";
import { PermissionList } from "./permission-choice.tsx";

interface KeyRowProps {
  readonly apiKey: ApiKey;
  /** Name of the member for whom the key acts; null for the person's own keys. */
  readonly owner: string | null;
  readonly onEdit: () => void;
  readonly onRotate: () => void;
  readonly onDelete: () => void;
}

/** An API key, and what can be done with it. Only its owner can change it. */
export function KeyRow({ apiKey, owner, onEdit, onRotate, onDelete }: KeyRowProps): JSX.Element {
  const { id, name, permissions, allowedAddresses, previousExpiresAt } = apiKey;
  const previousWorks = previousExpiresAt !== undefined && Date.parse(previousExpiresAt) > now.value;
  return (
    <div class="setting">
      <details class="access-details">
        <summary>
          <span dir="auto">{name}</span>
          <code class="soft">dim_{id}…</code>
          <span class="soft facts">{keyFacts(apiKey, owner).join(" · ")}</span>
        </summary>
        <PermissionList permissions={permissions} />
        {allowedAddresses !== undefined && <p class="soft">Only from {allowedAddresses.join(", ")}</p>}
        {previousWorks && <p class="soft">The previous secret works until {clockTime(Date.parse(previousExpiresAt))}.</p>}
      </details>
      <Menu label={`Actions for ${name}`} icon="more">
        {owner === null && (
          <>
            <MenuItem onClick={onEdit}>Edit</MenuItem>
            <MenuItem onClick={onRotate}>Replace the secret</MenuItem>
          </>
        )}
        <MenuItem onClick={onDelete}>Delete</MenuItem>
      </Menu>
    </div>
  );
}

function keyFacts({ lastUsedAt, expiresAt, permissions }: ApiKey, owner: string | null): string[] {
  const isExpired = expiresAt !== undefined && Date.parse(expiresAt) <= now.value;
  return [
    ...(owner === null ? [] : [`of ${owner}`]),
    lastUsedAt === undefined ? "not used yet" : `last used ${clockTime(Date.parse(lastUsedAt))}`,
    expiresAt === undefined ? "does not expire" : `${isExpired ? "expired" : "expires"} ${formatDate(expiresAt)}`,
    counted(permissions.length, "permission"),
  ];
}
