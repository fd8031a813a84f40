import { creditAmount } from "../usage/usage-cost.ts";
import "../styles/comparisons.css";
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { NewComparison } from "#sdk";
import { Composer, type Message } from "../composer/composer.tsx";
import type { FindFiles } from "../composer/find-files.ts";
import { rest } from "../gateway/rest.ts";
import { open } from "../page/router.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Choice, entriesOf } from "../ui/fields.tsx";
import { Problem } from "../ui/form.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { AttemptFields, firstAttempts } from "./attempt-fields.tsx";
import { TestCommandHint } from "./test-command-hint.tsx";

const PERMISSION_CHOICES = { ask: "Ask me", allow: "Allow it", reject: "Reject it" };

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
  const [permissions, setPermissions] = useState<keyof typeof PERMISSION_CHOICES>("ask");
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
    <Dialog title="Compare attempts" class="large comparison-dialog" isForm onClose={onClose}>
      <p class="soft">
        {origin.sessionId === undefined
          ? "Each attempt gets the same prompt and its own copy of the files."
          : "Each attempt gets the same prompt, with the conversation and the files as they were after this turn."}
      </p>
      <AttemptFields rows={rows} onChange={setRows} />
      <Choice
        label="When an attempt asks for a permission"
        value={permissions}
        choices={entriesOf(PERMISSION_CHOICES)}
        onChange={setPermissions}
      />
      {estimate !== null && estimate.testCommand === undefined && (
        <TestCommandHint repositoryId={repositoryId} onSaved={() => setEdits(edits + 1)} />
      )}
      <p role="status">
        {estimate === null ? (
          problem === null && "Loading …"
        ) : (
          <strong>
            Reserves {creditAmount(estimate.reservedCredits ?? "no")} ·{" "}
            {estimate.testRuns === 0 ? "no test runs" : `up to ${estimate.testRuns} test runs of`}
          </strong>
        )}{" "}
        {estimate?.testCommand !== undefined && <code>{estimate.testCommand}</code>}
      </p>
      <Problem message={problem?.message ?? null} />
      <Composer
        draft={draft}
        placeholder="Describe a task. It keeps running when you close this page."
        action={`Start ${rows.length} attempts`}
        findFiles={findFiles}
        onSend={start}
      />
    </Dialog>
  );
}
