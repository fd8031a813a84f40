import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { RetentionPolicy } from "#sdk";
import { policyText, retentionOf, retentionSettings } from "../../../shared/retention.ts";
import { rest } from "../gateway/rest.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { useLoaded } from "../ui/use-loaded.ts";
import { RetentionDialog } from "./retention-dialog.tsx";
import { RetentionFields } from "./retention-fields.tsx";

export function RetentionPage(): JSX.Element {
  return (
    <SettingsFrame>
      <TenantRetention />
    </SettingsFrame>
  );
}

/** The retention policy of the tenant. */
function TenantRetention(): JSX.Element {
  const { value, problem } = useLoaded(async () => retentionOf((await rest.tenantSettings.read()).body.settings), []);
  return (
    <section>
      <h2>Retention</h2>
      <p class="soft">
        The policy is applied once a day to all sessions, including private ones. Deleting is permanent, and includes work that was not
        pushed.
      </p>
      <Problem message={problem} />
      {value !== null && <PolicyForm initial={value} />}
    </section>
  );
}

function PolicyForm({ initial }: { initial: RetentionPolicy }): JSX.Element {
  const [saved, setSaved] = useState(initial);
  const [policy, setPolicy] = useState(initial);
  const [isPreviewing, setPreviewing] = useState(false);
  const { run, isBusy, problem } = useAction();
  const isOff = Object.keys(policy).length === 0;
  const save = async () => {
    await requested(() => rest.tenantSettings.update({ body: { settings: retentionSettings(policy) } }));
    setSaved(policy);
  };
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    if (isOff) run(save);
    else setPreviewing(true);
  };
  return (
    <>
      <form class="card rows" onSubmit={submit}>
        <div class="setting">
          <RetentionFields policy={policy} onChange={setPolicy} />
        </div>
        <div class="setting wraps">
          <div>
            <span role="status">{policyText(saved) || "Retention is off."}</span>
            <Problem message={problem} />
          </div>
          <Button type="submit" variant="primary" disabled={isBusy}>
            {isOff ? "Save" : "Preview and save"}
          </Button>
        </div>
      </form>
      {isPreviewing && <RetentionDialog policy={policy} onSave={save} onClose={() => setPreviewing(false)} />}
    </>
  );
}
