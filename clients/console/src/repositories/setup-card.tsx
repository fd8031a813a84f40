import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import type { Repository, RepositorySetup, SetupProposal, TrustRequest } from "#sdk";
import { scopeText } from "../../../../packages/project-setup/trust-text.ts";
import { SETUP_LABELS, setupPatch, setupRows } from "../../../shared/repository-setup.ts";
import { visibleText } from "../content/visible-text.tsx";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { saveFile } from "../page/save-file.ts";
import { stored } from "../page/stored.ts";
import { noteInput } from "../page/unsaved.ts";
import { Button } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Choice } from "../ui/fields.tsx";
import { Checkbox, Problem, useAction } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { Skeleton } from "../ui/status.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { SetupFields, setupInForm } from "./setup-fields.tsx";
import { choice, chosen, isLoadingSources, reloadOffered } from "./source-choice.ts";
import { Programs, TrustSetting } from "./trust.tsx";
import { updateRepository } from "./update-repository.ts";

/** IDs of the repositories whose programs the person has dismissed in this browser. Their sessions still offer them. */
const dismissed = stored("console.dismissedPrograms", (json): unknown[] => (Array.isArray(json) ? json : []));

/** A repository, with the branch and the agent of a task in it. */
export interface SetupSubject {
  readonly repository: Repository;
  readonly branch?: string | undefined;
  readonly agentType: string | undefined;
}

/** Whether the set-up or the programs of a repository wait for the person's answer. */
export async function awaitsConsent(subject: SetupSubject): Promise<boolean> {
  const proposal = await readProposal(subject);
  return proposal !== null && (proposal.needsReview || openConsent(subject.repository, proposal) !== undefined);
}

function isAsked({ kind, state }: Repository): boolean {
  return (kind === "folder" ? state !== "failed" : state === "ready") && may("integration:manage");
}

async function readProposal({ repository, branch, agentType }: SetupSubject): Promise<SetupProposal | null> {
  const query = { ...(branch !== undefined && { ref: branch }), ...(agentType !== undefined && { agentType }) };
  return isAsked(repository) ? (await rest.repositorySetups.propose({ repositoryId: repository.id, ...query })).body : null;
}

function openConsent({ id }: Repository, { consent }: SetupProposal): TrustRequest | undefined {
  return dismissed.current.value.includes(id) ? undefined : consent;
}

/** The `SetupQuestion` of the repository that is chosen for a new task. */
export function RepositorySetupCard({ agentType }: { agentType: string | undefined }): JSX.Element | null {
  const repository = chosen.value;
  if (isLoadingSources.value) return <Skeleton />;
  if (repository === undefined) return null;
  return <SetupQuestion repository={repository} branch={choice.value.ref} agentType={agentType} onDone={() => void reloadOffered()} />;
}

interface SetupQuestionProps extends SetupSubject {
  readonly isOpen?: boolean;
  /** Shown if there is nothing to ask. */
  readonly otherwise?: ComponentChildren;
  readonly onDone: () => void;
}

/** Proposes the set-up of a repository, and asks for consent to the programs that the agent would run. */
export function SetupQuestion({ isOpen, otherwise, onDone, ...subject }: SetupQuestionProps): JSX.Element | null {
  const { repository, branch, agentType } = subject;
  const { value, problem } = useLoaded(
    async () => ({ id: repository.id, proposal: await readProposal(subject) }),
    [repository, branch, isAsked(repository), agentType],
  );
  if (isAsked(repository) && !value?.proposal && problem === null) return <Skeleton />;
  const proposal = value?.id === repository.id ? value.proposal : null;
  const consent = proposal === null ? undefined : openConsent(repository, proposal);
  if (proposal === null || (!proposal.needsReview && consent === undefined)) return <>{otherwise}</>;
  return (
    <section class="card repository-setup" aria-label={`Set-up of ${repository.name}`}>
      <details open={isOpen || consent !== undefined}>
        <summary>
          Set up {repository.name} <span class="soft">· Review the proposed commands</span>
        </summary>
        {/* With the key, a click that has begun on one proposal cannot accept another. */}
        <SetupForm key={JSON.stringify(value)} repository={repository} proposal={proposal} consent={consent} onDone={onDone} />
      </details>
    </section>
  );
}

interface SetupDialogProps {
  readonly repository: Repository;
  readonly onDone: () => void;
  readonly onClose: () => void;
}

/** Edits the saved set-up of a repository, and leads to the proposal. */
export function SetupDialog({ repository, onDone, onClose }: SetupDialogProps): JSX.Element {
  const [shown, setShown] = useState<SetupProposal | null>(null);
  const { value, problem } = useLoaded(() => rest.repositorySetups.propose({ repositoryId: repository.id }), []);
  const proposal = value?.body;
  return (
    <Dialog title={`Set-up of ${repository.name}`} class="large repository-setup" isForm onClose={onClose}>
      <TrustSetting repositoryId={repository.id} />
      <SetupForm key={shown?.hash} repository={repository} proposal={shown} onDone={onDone}>
        <p class="soft">
          New sessions use these saved settings. {problem?.message}
          {proposal !== undefined && comparisonText(proposal, repository)}
        </p>
        {proposal !== undefined && (
          <Button size="small" onClick={() => setShown(proposal)}>
            Show the proposal
          </Button>
        )}
      </SetupForm>
    </Dialog>
  );
}

function comparisonText({ file, problem, settings }: SetupProposal, saved: Repository): string {
  if (file === undefined) return "";
  if (problem !== undefined) return `${file} is invalid.`;
  return setupRows(settings, saved).some(({ before }) => before !== undefined) ? `${file} differs from them.` : `${file} has the same.`;
}

interface SetupFormProps {
  readonly repository: Repository;
  /** Null to edit the saved settings. */
  readonly proposal: SetupProposal | null;
  /** Programs to accept, too. With them, a proposal that needs no review is neither shown nor saved. */
  readonly consent?: TrustRequest | undefined;
  readonly onDone: () => void;
  /** Introduction to the saved settings. */
  readonly children?: ComponentChildren;
}

/** Saves exactly the settings, and accepts exactly the programs, that it shows. */
function SetupForm({ repository, proposal, consent, onDone, children }: SetupFormProps): JSX.Element {
  const { id: repositoryId, kind } = repository;
  const [isEditing, setEditing] = useState(proposal === null);
  const [name, setName] = useState("");
  const [outcome, setOutcome] = useState<string | null>(null);
  const { run, isBusy, problem } = useAction();
  const settings = proposal?.choices.find((each) => each.name === name)?.settings ?? proposal?.settings ?? repository;
  const hasSettings = consent === undefined || proposal?.needsReview === true;
  const save = (accepted?: RepositorySetup) => {
    const reviewed = { ...(accepted && setupPatch(accepted)), ...(proposal && { reviewedSetup: proposal.hash }) };
    const body = { ...(hasSettings && reviewed), ...(accepted && consent?.acceptance) };
    return requested(() => updateRepository(repository, body), SETUP_LABELS);
  };
  const dismiss = async () => {
    if (hasSettings) await save();
    if (consent !== undefined) dismissed.set([...dismissed.current.value, repositoryId]);
    onDone();
  };
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    const form = new FormData(event.currentTarget as HTMLFormElement);
    run(async () => {
      await save(isEditing ? setupInForm(form) : settings);
      if (form.has("inFile")) setOutcome(await storeInFile(repositoryId));
      else onDone();
    });
  };
  if (outcome !== null) {
    return (
      <div class="setup-body">
        <p role="status">{outcome}</p>
        <Button onClick={onDone}>Done</Button>
      </div>
    );
  }
  const isInvalid = proposal?.problem !== undefined;
  const shownSettings = (
    <>
      {proposal === null ? children : <Origin proposal={proposal} />}
      {proposal !== null && proposal.choices.length > 0 && (
        <Choice
          label="Package"
          value={name}
          choices={[["", "Whole repository"], ...proposal.choices.map((each) => [each.name, each.name] as const)]}
          onChange={setName}
        />
      )}
      {isEditing ? (
        <SetupFields key={name} settings={settings} isFolder={kind === "folder"} />
      ) : (
        <Rows settings={settings} saved={repository} />
      )}
      {proposal?.notes.map((note) => (
        <p key={note} class="soft">
          {visibleText(note)}
        </p>
      ))}
      {!isInvalid && (isEditing || proposal?.file !== "diminuendo.json") && (
        <Checkbox name="inFile">
          {kind === "folder" ? "Also store in diminuendo.json, for my team" : "Also download as diminuendo.json, for my team"}
        </Checkbox>
      )}
    </>
  );
  return (
    <form class="setup-body" onSubmit={submit} onInput={noteInput}>
      {hasSettings && shownSettings}
      {consent !== undefined && (
        <div class="trust">
          <Programs request={consent} />
          <p class="soft">Until you accept, the agent works without them. {scopeText(consent.acceptance)}</p>
        </div>
      )}
      <Problem message={problem} />
      <div class="list-actions">
        <Button type="submit" variant="primary" disabled={isBusy}>
          {isEditing ? `Save${consent === undefined ? "" : " and accept"}` : "Accept"}
        </Button>
        {!isEditing && hasSettings && <Button onClick={() => setEditing(true)}>Edit</Button>}
        {proposal !== null && (
          <Button variant="quiet" disabled={isBusy} onClick={() => run(dismiss)}>
            Dismiss
          </Button>
        )}
      </div>
    </form>
  );
}

function Origin({ proposal: { file, problem } }: { proposal: SetupProposal }): JSX.Element {
  if (problem !== undefined) return <p class="bad">{visibleText(problem)}</p>;
  const origin = file === "diminuendo.json" ? file : `${file === undefined ? "" : `${file}, `}the lock files and the scripts`;
  return <p class="soft">From {origin}. New sessions use it once you accept it.</p>;
}

function Rows({ settings, saved }: { settings: RepositorySetup; saved: Repository }): JSX.Element {
  const rows = setupRows(settings, saved);
  if (rows.length === 0) return <p>There is nothing to propose.</p>;
  return (
    <dl>
      {rows.map(({ label, value, before }) => (
        <div key={label}>
          <dt class="soft">{label}</dt>
          <dd>
            {value === "" ? "None" : <code>{visibleText(value)}</code>}
            {before ? (
              <span class="soft">
                Replaces <code>{visibleText(before)}</code>
              </span>
            ) : null}
          </dd>
        </div>
      ))}
    </dl>
  );
}

/** Writes the file of a repository, or downloads it. Returns the next step for the person. */
async function storeInFile(repositoryId: string): Promise<string> {
  const { path, content, isWritten } = (await requested(() => rest.repositorySetups.store({ repositoryId }))).body;
  if (isWritten) return `Saved, and written to ${path} in your folder. Commit it, so that your team has it.`;
  saveFile(new Blob([content], { type: "application/json" }), path);
  return `Saved, and downloaded as ${path}. Put its content at the top of the repository, and commit it.`;
}
