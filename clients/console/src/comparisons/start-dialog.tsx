import "../styles/comparisons.css";
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { NewComparison } from "#sdk";
import { Composer, type Message } from "../composer/composer.tsx";
import type { FindFiles } from "../composer/find-files.ts";
import { rest } from "../gateway/rest.ts";
import { open } from "../page/router.ts";
import { comparisonsText as text } from "../texts/comparisons.ts";
import { text as general } from "../texts/en.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Choice, entriesOf } from "../ui/fields.tsx";
import { Problem } from "../ui/form.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { AttemptFields, firstAttempts } from "./attempt-fields.tsx";
import { TestCommandHint } from "./test-command-hint.tsx";

interface StartDialogProps {
  /** Name of the draft of the prompt. */
  readonly draft: string;
  /** Agent of the first attempt. */
  readonly agentType: string;
  readonly origin: { readonly sessionId?: string; readonly repositoryId?: string; readonly projectId?: string };
  readonly repositoryId: string | undefined;
  readonly findFiles: FindFiles;
  readonly onStart: (comparison: NewComparison) => Promise<void>;
  readonly onClose: () => void;
}

/** Creates a comparison and opens its page. @throws GatewayError */
export async function startComparison(sessionId: string, body: NewComparison): Promise<void> {
  open({ page: "comparison", comparisonId: (await rest.comparisons.create({ sessionId, body })).body.id });
}

/** Chooses the attempts of a comparison, and shows their credits and test runs before they start. */
export function StartDialog({ draft, agentType, origin, repositoryId, findFiles, onStart, onClose }: StartDialogProps): JSX.Element {
  const [rows, setRows] = useState(() => firstAttempts(agentType));
  const [permissions, setPermissions] = useState<keyof typeof text.permissionChoices>("ask");
  const [edits, setEdits] = useState(0);
  const attempts = rows.map(({ attempt }) => attempt);
  const body = { ...origin, attempts };
  const { value: estimate, problem } = useLoaded(
    async () => (await rest.comparisons.estimate({ body })).body,
    [JSON.stringify(body), edits],
  );
  const start = ({ text: prompt, attachments }: Message) =>
    onStart({ text: prompt, attempts, permissions, ...(attachments.length > 0 && { attachments: [...attachments] }) });
  return (
    <Dialog title={text.startTitle} class="large comparison-dialog" isForm onClose={onClose}>
      <p class="soft">{origin.sessionId === undefined ? text.startWhy : text.startAfterTurn}</p>
      <AttemptFields rows={rows} onChange={setRows} />
      <Choice label={text.permissions} value={permissions} choices={entriesOf(text.permissionChoices)} onChange={setPermissions} />
      {estimate !== null && estimate.testCommand === undefined && (
        <TestCommandHint repositoryId={repositoryId} onSaved={() => setEdits(edits + 1)} />
      )}
      <p role="status">
        {estimate === null ? (
          problem === null && general.loading
        ) : (
          <strong>{text.estimate(estimate.reservedCredits, estimate.testRuns)}</strong>
        )}{" "}
        {estimate?.testCommand !== undefined && <code>{estimate.testCommand}</code>}
      </p>
      <Problem message={problem?.message ?? null} />
      <Composer draft={draft} placeholder={general.describeTask} action={text.start(rows.length)} findFiles={findFiles} onSend={start} />
    </Dialog>
  );
}
