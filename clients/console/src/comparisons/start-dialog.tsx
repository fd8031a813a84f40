import { useCurrentLimits } from "../gateway/agents.ts";
import "../styles/comparisons.css";
import type { JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import type { NewComparison } from "#sdk";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { creditText } from "../../../shared/cost-text.ts";
import { Composer, type Message } from "../composer/composer.tsx";
import type { FindFiles } from "../composer/find-files.ts";
import { SandboxNote } from "../composer/sandbox-note.tsx";
import { SettingFields, settingsIn } from "../composer/setting-fields.tsx";
import { keepOffer, taskSettings } from "../composer/task-choices.ts";
import { agents } from "../gateway/agents.ts";
import { rest } from "../gateway/rest.ts";
import { open } from "../page/router.ts";
import { TestCommandHint } from "../repositories/test-command-hint.tsx";
import { agentChoices } from "../shell/features-in-use.ts";
import { Button } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Choice, entriesOf } from "../ui/fields.tsx";
import { Problem, valuesOf } from "../ui/form.tsx";
import { Icon } from "../ui/icon.tsx";
import { useLoaded } from "../ui/use-loaded.ts";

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
  const attempts = rows.map(({ attempt }) => attempt);
  const body = { ...origin, attempts };
  const {
    value: estimate,
    problem,
    reload,
  } = useLoaded(async () => (await rest.comparisons.estimate({ body })).body, [JSON.stringify(body)]);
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
      <SandboxNote choices={attempts} approves={permissions === "allow"} />
      {estimate !== null && estimate.testCommand === undefined && <TestCommandHint repositoryId={repositoryId} onSaved={reload} />}
      <p role="status">
        {estimate === null ? (
          problem === null && "Loading …"
        ) : (
          <strong>
            {estimate.reservedCredits !== undefined && `Reserves ${creditText(estimate.reservedCredits)} · `}
            {estimate.testRuns === 0 ? "No test runs" : `Up to ${estimate.testRuns} test runs of`}
          </strong>
        )}{" "}
        {estimate?.testCommand !== undefined && <code>{estimate.testCommand}</code>}
      </p>
      <Problem message={problem} />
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

interface AttemptRow {
  readonly key: number;
  readonly attempt: NewComparison["attempts"][number];
}

/** Returns the attempts that a new comparison begins with: one of the given agent, and a suggested one. */
function firstAttempts(agentType: string): AttemptRow[] {
  return withSuggestion([{ key: 0, attempt: attemptOf(agentType) }]);
}

function attemptOf(agentType: string, settings = taskSettings.all.peek().get(agentType) ?? null): AttemptRow["attempt"] {
  return { agentType, ...(settings && { settings }) };
}

/** Adds an attempt of a real agent that has none yet, or else of the last agent again. */
function withSuggestion(rows: readonly AttemptRow[]): AttemptRow[] {
  const unused = agents
    .peek()
    ?.find(({ kind, agentType }) => kind !== "demo" && rows.every(({ attempt }) => attempt.agentType !== agentType));
  return [...rows, ...rows.slice(-1).map(({ key, attempt }) => ({ key: key + 1, attempt: attemptOf((unused ?? attempt).agentType) }))];
}

/** Agent, model and settings of each attempt. */
function AttemptFields({ rows, onChange }: { rows: readonly AttemptRow[]; onChange: (rows: AttemptRow[]) => void }): JSX.Element {
  useCurrentLimits();
  const add = useRef<HTMLButtonElement>(null);
  const isFull = rows.length === LIMITS.comparisonAttempts;
  return (
    <div class="attempt-fields">
      {rows.map(({ key, attempt: { agentType, settings } }, index) => {
        const choices = agentChoices(agentType);
        const replace = (attempt: AttemptRow["attempt"]) => onChange(rows.with(index, { key, attempt }));
        const read = (form: HTMLFormElement) => settingsIn(valuesOf(new FormData(form)));
        const remove = () => {
          onChange(rows.toSpliced(index, 1));
          add.current?.focus();
        };
        return (
          <fieldset key={key} aria-label={`Attempt ${index + 1}`}>
            <Choice label="Agent" value={agentType} choices={choices} onChange={(other) => replace(attemptOf(other))} />
            <form key={agentType} onChange={({ currentTarget }) => replace(attemptOf(agentType, read(currentTarget)))}>
              <SettingFields agentType={agentType} values={settings} onLoad={(offered) => keepOffer(agentType, offered)} />
            </form>
            {rows.length > LIMITS.minComparisonAttempts && (
              <Button variant="icon" aria-label={`Remove attempt ${index + 1}`} onClick={remove}>
                <Icon name="close" />
              </Button>
            )}
          </fieldset>
        );
      })}
      <Button size="small" ref={add} aria-disabled={isFull} onClick={() => isFull || onChange(withSuggestion(rows))}>
        {isFull ? `At most ${LIMITS.comparisonAttempts} attempts` : "Add an attempt"}
      </Button>
    </div>
  );
}
