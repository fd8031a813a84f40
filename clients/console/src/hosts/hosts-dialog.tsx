import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { HostGrantScope } from "#sdk";
import { Dialog } from "../ui/dialog.tsx";
import { Choice, TextField } from "../ui/fields.tsx";
import { Form, Problem } from "../ui/form.tsx";
import { GrantRow, permitHost, SCOPE_NAMES, useHostAccess } from "./host-grants.tsx";

/** The hosts that members have permitted for a session or its repository, and a form for a further one. */
export function HostsDialog({ sessionId, onClose }: { sessionId: string; onClose: () => void }): JSX.Element {
  const { value, problem } = useHostAccess(sessionId);
  const [host, setHost] = useState("");
  const [scope, setScope] = useState<HostGrantScope>("session");
  const { grants = [], scopes = [], reason } = value ?? {};
  return (
    <Dialog title="Permitted hosts" onClose={onClose}>
      <p class="soft">{reason ?? "Programs in the sandbox can send anything that they can read to a permitted host."}</p>
      <Problem message={problem} />
      {grants.length > 0 && (
        <div class="card rows">
          {grants.map((grant) => (
            <GrantRow key={grant.id} grant={grant} sessionId={sessionId} />
          ))}
        </div>
      )}
      {scopes.length > 0 && (
        <Form action="Permit" onSubmit={() => permitHost(sessionId, { host: host.trim(), scope }).then(() => setHost(""))}>
          <TextField label="Host and port" value={host} onChange={setHost} input={{ placeholder: "registry.example.com:443" }} />
          {scopes.length > 1 && (
            <Choice label="For" value={scope} choices={scopes.map((one) => [one, SCOPE_NAMES[one]])} onChange={setScope} />
          )}
        </Form>
      )}
    </Dialog>
  );
}
