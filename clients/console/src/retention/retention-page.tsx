import type { JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import { policyText, retentionOf, retentionSettings } from "../../../shared/retention.ts";
import { rest } from "../gateway/rest.ts";
import { type SettingValues, updateSettings } from "../gateway/tenant-settings.ts";
import { markSaved, noteInput } from "../page/unsaved.ts";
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
  const { value, problem } = useLoaded(async () => (await rest.tenantSettings.read()).body.settings, []);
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

function PolicyForm({ initial }: { initial: SettingValues }): JSX.Element {
  const [saved, setSaved] = useState(initial);
  const [policy, setPolicy] = useState(retentionOf(initial));
  const form = useRef<HTMLFormElement>(null);
  const [isPreviewing, setPreviewing] = useState(false);
  const { run, isBusy, problem } = useAction();
  const isOff = Object.keys(policy).length === 0;
  const save = async () => {
    setSaved(await requested(() => updateSettings(() => retentionSettings(policy), saved)));
    markSaved(form.current);
  };
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    if (isOff) run(save);
    else setPreviewing(true);
  };
  return (
    <>
      <form ref={form} class="card rows" onSubmit={submit} onInput={noteInput}>
        <div class="setting">
          <RetentionFields policy={policy} onChange={setPolicy} />
        </div>
        <div class="setting wraps">
          <div>
            <span role="status">{policyText(retentionOf(saved)) || "Retention is off."}</span>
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
