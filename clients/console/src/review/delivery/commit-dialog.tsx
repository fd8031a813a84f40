import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { type CommitReceipt, GatewayError, type Session } from "#sdk";
import { CodeBlock } from "../../content/code-block.tsx";
import { visibleText } from "../../content/visible-text.tsx";
import { rest } from "../../gateway/rest.ts";
import { draftOf } from "../../page/drafts.ts";
import { counted } from "../../page/format.ts";
import { Dialog } from "../../ui/dialog.tsx";
import { Form, Problem } from "../../ui/form.tsx";
import { Skeleton } from "../../ui/status.tsx";
import { useLoaded } from "../../ui/use-loaded.ts";
import { remarksOn } from "../file-remarks.ts";
import { suggestedTitle } from "../session-origin.ts";
import { readChanges } from "../use-changes.ts";
import { useSkippedSteps } from "./skipped-steps.tsx";
import { withDetails } from "./with-details.ts";

/** Maximum number of files that are listed. With more, all but the personal ones are committed. */
const MAX_LISTED = 1000;

interface CommitDialogProps {
  readonly session: Session;
  /** Tree of the working files that was reviewed. */
  readonly tree: string;
  readonly onDone: (receipt: CommitReceipt) => void;
  /** Called if the files differ from `tree`. The message stays a draft. */
  readonly onOutdated: () => void;
  readonly onClose: () => void;
}

/** Commits the uncommitted files of a session, or some of them. */
export function CommitDialog({ session, tree, onDone, onOutdated, onClose }: CommitDialogProps): JSX.Element {
  const { id: sessionId } = session;
  const draft = draftOf(`commit ${sessionId}`);
  const { value: changes, problem } = useLoaded(() => readChanges(sessionId, "uncommitted", MAX_LISTED), []);
  // Null for the preset choice, which leaves out all personal files, also those beyond the list.
  const [unticked, setUnticked] = useState<ReadonlySet<string> | null>(null);
  const skipped = useSkippedSteps();
  const files = changes?.items ?? [];
  const personal = files.filter((file) => file.personal !== undefined);
  const excluded = unticked ?? new Set(personal.map(({ path }) => path));
  const edited = personal.filter((file) => file.personal === "edited" && excluded.has(file.path));
  const total = changes?.totals.files ?? 0;
  const isComplete = files.length === total;
  const toggle = (path: string) =>
    setUnticked(new Set(excluded.has(path) ? [...excluded].filter((other) => other !== path) : [...excluded, path]));
  const commit = async ({ message = "" }: Readonly<Record<string, string>>) => {
    const paths = files
      .filter(({ path }) => !excluded.has(path))
      .flatMap(({ path, oldPath }) => (oldPath === undefined ? [path] : [oldPath, path]));
    if (unticked !== null && paths.length === 0) throw new Error("Choose at least one file.");
    try {
      const { body } = await rest.sessionCommits.create({
        sessionId,
        body: { message, tree, ...skipped.fields, ...(unticked === null ? { omitPersonal: true } : { paths }) },
      });
      draft.value = "";
      onDone(body);
    } catch (error) {
      skipped.offer(error);
      if (!(error instanceof GatewayError && error.code === "CONFLICT")) throw withDetails(error);
      onOutdated();
    }
  };
  const submitByKey = (event: KeyboardEvent & { currentTarget: HTMLTextAreaElement }) => {
    if (event.key === "Enter" && (event.ctrlKey || event.metaKey))
      event.currentTarget.form?.querySelector<HTMLElement>("[type=submit]")?.click();
  };
  return (
    <Dialog title="Commit" class="large review-dialog" isForm onClose={onClose}>
      {session.inPlace && changes !== null && (
        <p class="warning">{visibleText(`This commits to ${changes.branch ?? "HEAD"} in your own folder ${session.cwd ?? ""}.`)}</p>
      )}
      <Form action="Commit" onSubmit={commit}>
        <label class="field">
          Message
          <textarea
            class="input"
            name="message"
            rows={3}
            required
            defaultValue={draft.peek() || suggestedTitle(session)}
            onKeyDown={submitByKey}
            onInput={({ currentTarget }) => {
              draft.value = currentTarget.value;
            }}
          />
        </label>
        <Problem message={problem?.message ?? null} />
        {changes === null && problem === null && <Skeleton lines={2} />}
        {personal.length > 0 && (
          <p class={edited.length > 0 ? "warning" : "soft"}>
            Your own files and local settings are left out unless you choose them.{" "}
            {edited.length > 0 && `This also leaves out the session's edits of ${counted(edited.length, "file")} of yours.`}
          </p>
        )}
        {changes !== null && (
          <fieldset class="field" disabled={!isComplete}>
            <legend>
              {total - excluded.size} of {counted(total, "file")}
            </legend>
            <div class="paths">
              {files.map(({ uncommitted: _, ...file }) => (
                <label key={file.path} class="check">
                  <input type="checkbox" checked={!excluded.has(file.path)} onChange={() => toggle(file.path)} />
                  <code>{visibleText(file.path)}</code>
                  <span class="soft">{visibleText(remarksOn(file).join(" · "))}</span>
                </label>
              ))}
              {!isComplete && <p class="soft">and {total - files.length} more</p>}
            </div>
          </fieldset>
        )}
        {skipped.checkboxes}
      </Form>
    </Dialog>
  );
}

/** Shows how a hook has changed a commit. @param from tree that was reviewed @param to tree of the commit */
export function HookDialog({ onClose, ...range }: { sessionId: string; from: string; to: string; onClose: () => void }): JSX.Element {
  const { value: patch, problem } = useLoaded(async () => (await rest.sessionChanges.patch(range)).body.text(), []);
  return (
    <Dialog title="A hook changed the commit" class="large review-dialog" onClose={onClose}>
      <p>The commit was created, but differs from what you reviewed:</p>
      <Problem message={problem?.message ?? null} />
      {patch !== null && <CodeBlock code={patch} language="diff" isComplete />}
    </Dialog>
  );
}
