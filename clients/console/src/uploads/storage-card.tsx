import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { sizeText } from "#sdk/view/size-text";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { Section } from "../settings/row.tsx";
import { Button } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Failure } from "../ui/failure.tsx";
import { Field, Form } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { Skeleton } from "../ui/status.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { fileChanges } from "./transfers.ts";

const GIB = 1024 ** 3;
/** Share of the quota from which the bar warns. */
const QUOTA_NEARLY_FULL = 0.9;

/** The quota of the tenant, and how much of it is used. */
export function StorageCard(): JSX.Element {
  const { value: usage, problem } = useLoaded(async () => (await rest.files.usage()).body, [fileChanges.value]);
  const [isChanging, setChanging] = useState(false);
  if (problem !== null) return <Failure message={problem.message} onRetry={() => fileChanges.value++} />;
  if (usage === null) {
    return (
      <Section title="Storage">
        <Skeleton lines={2} />
      </Section>
    );
  }
  const { totalBytes = usage.usedBytes, quotaBytes, deletedBytes, reservedBytes, importedSessionBytes = 0, roomHistoryBytes = 0 } = usage;
  const parts = [
    deletedBytes > 0 && `${sizeText(deletedBytes)} in deleted files`,
    reservedBytes > 0 && `${sizeText(reservedBytes)} reserved for uploads`,
    importedSessionBytes > 0 && `${sizeText(importedSessionBytes)} in imported sessions`,
    roomHistoryBytes > 0 && `${sizeText(roomHistoryBytes)} in room history`,
  ].filter(Boolean);
  const save = async ({ quota }: Readonly<Record<string, string>>) => {
    const settings = { "files.quotaBytes": Math.round(Number(quota) * GIB) };
    await requested(() => rest.tenantSettings.update({ body: { settings } }));
    setChanging(false);
    fileChanges.value++;
  };
  return (
    <>
      <Section title="Storage">
        <div class="setting upload">
          <div>
            <span>
              {sizeText(totalBytes)} of {sizeText(quotaBytes)} used
            </span>
            <progress
              class={totalBytes >= QUOTA_NEARLY_FULL * quotaBytes ? "full" : ""}
              aria-label="Storage"
              value={quotaBytes === 0 ? 1 : totalBytes / quotaBytes}
            />
            {parts.length > 0 && <p class="soft">{parts.join(" · ")}</p>}
          </div>
          {may("config:manage") && <Button onClick={() => setChanging(true)}>Change the quota</Button>}
        </div>
      </Section>
      {isChanging && (
        <Dialog title="Change the quota" isForm onClose={() => setChanging(false)}>
          <Form action="Save" onSubmit={save}>
            <Field
              label="Quota in GiB"
              hint="Existing files stay if they exceed it. The operator of the gateway may allow less."
              name="quota"
              type="number"
              min={0}
              step="any"
              defaultValue={String(Number((quotaBytes / GIB).toFixed(3)))}
            />
          </Form>
        </Dialog>
      )}
    </>
  );
}
