import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { NewRepository, Repository } from "#sdk";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { repositoriesText as text } from "../texts/repositories.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Choice } from "../ui/fields.tsx";
import { Field, Form } from "../ui/form.tsx";
import { LinesField, linesOf } from "../ui/lines-field.tsx";
import { Link } from "../ui/link.tsx";
import { requested } from "../ui/requested.ts";
import { useCredentials } from "../ui/use-lists.ts";
import { FolderField } from "./folder-field.tsx";

interface RegistrationDialogProps {
  /** The repository to change; undefined to register one. */
  readonly repository?: Repository | undefined;
  readonly onDone: (repository: Repository) => void;
  readonly onClose: () => void;
}

const VERBATIM = { autoComplete: "off", autoCapitalize: "none", spellcheck: false } as const;

/** Registers a folder or a URL as a repository, or changes its location and what its new clones get. */
export function RegistrationDialog({ repository, onDone, onClose }: RegistrationDialogProps): JSX.Element {
  const [kind, setKind] = useState<string>(repository?.kind ?? "folder");
  const [credential, setCredential] = useState(repository?.credential ?? "");
  const isFolder = kind === "folder";
  const submit = async ({ name = "", location = "", setup = "", patterns = "", ...form }: Readonly<Record<string, string>>) => {
    const setupCommand = setup.trim();
    const copyFiles = patterns.split(/\r?\n/).filter((line) => line.trim() !== "");
    const testCommand = form["testCommand"]?.trim() || null;
    const testPaths = linesOf(form["testPaths"] ?? "");
    const testTimeLimitMs = form["testSeconds"] ? Math.round(Number(form["testSeconds"]) * 1000) : null;
    const { body } = await requested(
      () => {
        if (repository === undefined) {
          const about = { ...(name === "" ? {} : { name }), ...(isFolder || credential === "" ? {} : { credential }) };
          const provisions = { ...(setupCommand === "" ? {} : { setupCommand }), ...(copyFiles.length === 0 ? {} : { copyFiles }) };
          const tests = {
            ...(testCommand && { testCommand }),
            ...(testPaths.length > 0 && { testPaths }),
            ...(testTimeLimitMs !== null && { testTimeLimitMs }),
          };
          return rest.repositories.create({
            body: { kind: kind as NewRepository["kind"], location: location.trim(), ...about, ...provisions, ...tests },
          });
        }
        // Naming a credential takes a further permission, even if it is the same one.
        const access = credential === (repository.credential ?? "") ? {} : { credential: credential || null };
        const provisions = { setupCommand: setupCommand || null, copyFiles, testCommand, testPaths, testTimeLimitMs };
        // Sending an unchanged location would undo a move by somebody else.
        const place = location === repository.location ? {} : { location: location.trim() };
        return rest.repositories.update({ repositoryId: repository.id, body: { name, ...place, ...access, ...provisions } });
      },
      { ...text.fields, location: isFolder ? text.fields.folder : text.fields.url },
    );
    onDone(body);
  };
  return (
    <Dialog
      title={repository === undefined ? text.addRepository : text.editRepository(repository.name)}
      class="large"
      isForm
      onClose={onClose}
    >
      <Form action={repository === undefined ? text.add : text.save} onSubmit={submit}>
        {repository !== undefined ? (
          <Field
            label={isFolder ? text.folder : text.url}
            hint={text.moveHint}
            name="location"
            defaultValue={repository.location}
            {...VERBATIM}
          />
        ) : (
          <>
            <Choice label={text.kind} value={kind} choices={Object.entries(text.kinds)} onChange={setKind} />
            {isFolder ? <FolderField name="location" /> : <Field label={text.url} hint={text.urlHint} name="location" {...VERBATIM} />}
          </>
        )}
        {!isFolder && may("credential:manage") && <CredentialField value={credential} onChange={setCredential} />}
        <label class="field">
          {text.setupCommand}
          <textarea class="input mono" name="setup" rows={2} defaultValue={repository?.setupCommand} {...VERBATIM} />
          <span class="soft">{text.setupHint}</span>
        </label>
        <LinesField label={text.testCommand} hint={text.testHint} name="testCommand" lines={repository?.testCommand?.split("\n")} />
        <details class="more-options" open={repository !== undefined}>
          <summary>{text.moreOptions}</summary>
          <Field
            label={repository === undefined ? text.optionalName : text.name}
            name="name"
            maxLength={SCALARS.RepositoryTitle.maxLength}
            required={repository !== undefined}
            defaultValue={repository?.name}
            autoComplete="off"
          />
          {isFolder && (
            <label class="field">
              {text.copyFiles}
              <textarea class="input mono" name="patterns" rows={2} defaultValue={repository?.copyFiles?.join("\n")} {...VERBATIM} />
              <span class="soft">{text.copyFilesHint}</span>
            </label>
          )}
          <LinesField label={text.testPaths} hint={text.testPathsHint} name="testPaths" lines={repository?.testPaths} />
          <Field
            label={text.testTimeLimit}
            name="testSeconds"
            type="number"
            min={1}
            max={LIMITS.testTimeLimit / 1000}
            step="any"
            required={false}
            defaultValue={repository?.testTimeLimitMs === undefined ? "" : String(repository.testTimeLimitMs / 1000)}
          />
        </details>
      </Form>
    </Dialog>
  );
}

function CredentialField({ value, onChange }: { value: string; onChange: (name: string) => void }): JSX.Element {
  const choices = (useCredentials().value ?? []).map(({ name }) => [name, name] as const);
  return (
    <div class="field">
      <Choice label={text.credential} value={value} choices={[["", text.noCredential], ...choices]} onChange={onChange} />
      <span class="soft">
        {text.credentialHint} <Link to={{ page: "credentials" }}>{text.manageCredentials}</Link>
      </span>
    </div>
  );
}
