import type { JSX } from "preact";
import { rest } from "../gateway/rest.ts";
import { ListSection } from "../ui/list-section.tsx";
import { PAGE } from "../ui/use-lists.ts";
import { GrantRow, useGrants } from "./host-grants.tsx";

/** The hosts that members have permitted for repositories. Empty if there are none. */
export function RepositoryHosts(): JSX.Element | null {
  const grants = useGrants(() => Array.fromAsync(rest.hostGrants.list({ limit: PAGE })), []);
  if (!grants.value?.length && grants.problem === null) return null;
  return (
    <ListSection title="Permitted hosts" description="The sandboxes of a repository's sessions also reach these hosts." list={grants}>
      {(grant) => <GrantRow key={grant.id} grant={grant} />}
    </ListSection>
  );
}
