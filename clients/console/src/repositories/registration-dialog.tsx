import type { JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import type { Folder, NewRepository, Repository } from "#sdk";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import { parseLabels } from "../../../shared/worker-labels.ts";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { Button } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Choice, TextField } from "../ui/fields.tsx";
import { Field, Form } from "../ui/form.tsx";
import { Link } from "../ui/link.tsx";
import { requested } from "../ui/requested.ts";
import { Skeleton } from "../ui/status.tsx";
import { PAGE, useCredentials } from "../ui/use-lists.ts";
import { useLoaded } from "../ui/use-loaded.ts";
import { WorkerLabelsField } from "../ui/worker-labels-field.tsx";
import { updateRepository } from "./update-repository.ts";

const FIELD_NAMES = {
  folder: "The folder",
  url: "The URL",
  workerLabels: "The worker labels",
  unneededFilters: "The unneeded filters",
  name: "The name",
};

const KIND_NAMES: Readonly<Record<string, string>> = {
  folder: "Folder on the gateway's machine",
  github: "GitHub",
  gitlab: "GitLab",
  gitea: "Gitea or Forgejo",
  git: "Another git server",
};

interface RegistrationDialogProps {
  /** The repository to change; undefined to register one. */
  readonly repository?: Repository | undefined;
  readonly onDone: (repository: Repository) => void;
  readonly onClose: () => void;
}

const VERBATIM = { autoComplete: "off", autoCapitalize: "none", spellcheck: false } as const;

/** Registers a folder or a URL as a repository, or changes its location and name. */
export function RegistrationDialog({ repository, onDone, onClose }: RegistrationDialogProps): JSX.Element {
  const [chosenKind, setKind] = useState<string | undefined>(repository?.kind);
  const roots = useLoaded(() => Array.fromAsync(rest.folders.list({ limit: PAGE })), []);
  const kinds = Object.entries(KIND_NAMES).filter(([name]) => name !== "folder" || roots.value?.length !== 0);
  const kind = chosenKind ?? (roots.value?.length === 0 ? "github" : "folder");
  const [credential, setCredential] = useState(repository?.credential ?? "");
  const isFolder = kind === "folder";
  const submit = async ({
    name = "",
    location = "",
    workerLabels: labels = "",
    unneededFilters: filters = "",
  }: Readonly<Record<string, string>>) => {
    const lists = { workerLabels: parseLabels(labels), unneededFilters: parseLabels(filters) };
    const saved = await requested(
      async () => {
        if (repository === undefined) {
          const about = { ...(name === "" ? {} : { name }), ...(isFolder || credential === "" ? {} : { credential }) };
          return (
            await rest.repositories.create({
              body: { kind: kind as NewRepository["kind"], location: location.trim(), ...lists, ...about },
            })
          ).body;
        }
        // Naming a credential takes a further permission, even if it is the same one.
        const access = credential === (repository.credential ?? "") ? {} : { credential: credential || null };
        // Sending an unchanged location would undo a move by somebody else.
        const place = location === repository.location ? {} : { location: location.trim() };
        return updateRepository(repository, { name, ...lists, ...place, ...access });
      },
      { ...FIELD_NAMES, location: isFolder ? FIELD_NAMES.folder : FIELD_NAMES.url },
    );
    onDone(saved);
  };
  return (
    <Dialog title={repository === undefined ? "Add a repository" : `Edit ${repository.name}`} class="large" isForm onClose={onClose}>
      <Form action={repository === undefined ? "Add" : "Save"} onSubmit={submit}>
        {repository !== undefined ? (
          <Field
            label={isFolder ? "Folder" : "URL"}
            hint="Change it if the repository has moved. Existing sessions use the new location too."
            name="location"
            defaultValue={repository.location}
            {...VERBATIM}
          />
        ) : (
          <>
            <Choice label="Location" value={kind} choices={kinds} onChange={setKind} />
            {isFolder ? (
              <FolderField name="location" />
            ) : (
              <Field
                label="URL"
                hint={`The HTTPS address for cloning, without a user name and password.${roots.value?.length === 0 ? " Folders need the operator's REPOSITORY_ROOTS." : ""}`}
                name="location"
                {...VERBATIM}
              />
            )}
          </>
        )}
        {!isFolder && may("credential:manage") && <CredentialField value={credential} onChange={setCredential} />}
        <Field
          label={repository === undefined ? "Name (optional)" : "Name"}
          name="name"
          maxLength={SCALARS.RepositoryTitle.maxLength}
          required={repository !== undefined}
          defaultValue={repository?.name}
          autoComplete="off"
        />
        <WorkerLabelsField labels={repository?.workerLabels} />
        <details open={repository?.unneededFilters !== undefined}>
          <summary>Git filters (optional)</summary>
          <Field
            label="Unneeded filters"
            hint="Files under these filters are committed as they are if the filter cannot run. Never name one that encrypts. Use commas between them."
            name="unneededFilters"
            required={false}
            defaultValue={repository?.unneededFilters?.join(", ")}
            {...VERBATIM}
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
      <Choice label="Credential" value={value} choices={[["", "None"], ...choices]} onChange={onChange} />
      <span class="soft">
        A private repository needs a credential with a token, or with USER:PASSWORD.{" "}
        <Link to={{ page: "credentials" }}>Manage credentials</Link>
      </span>
    </div>
  );
}

/** A field for the path of a repository, with the folders of the gateway's machine to choose from. */
function FolderField({ name }: { name: string }): JSX.Element {
  const [path, setPath] = useState("");
  /** The folders that were opened, outermost first. */
  const [trail, setTrail] = useState<readonly string[]>([]);
  const frame = useRef<HTMLFieldSetElement>(null);
  const opened = trail.at(-1);
  const { value, problem } = useLoaded(
    () => Array.fromAsync(rest.folders.list({ limit: PAGE, ...(opened === undefined ? {} : { path: opened }) })),
    [opened],
  );
  // Hidden folders can still be typed.
  const folders = value?.filter((folder) => opened === undefined || folder.isRepository || !/\/\.[^/]*$/.test(folder.path));
  const move = (next: readonly string[]) => {
    setTrail(next);
    // The focused button is about to disappear.
    frame.current?.focus();
  };
  const choose = (folder: Folder) => (folder.isRepository ? setPath(folder.path) : move([...trail, folder.path]));
  return (
    <>
      <TextField
        label="Folder"
        hint="The absolute path of a git repository."
        value={path}
        onChange={setPath}
        input={{ name, autoComplete: "off", autoCapitalize: "none", spellcheck: false }}
      />
      <fieldset ref={frame} class="card folders" tabIndex={-1} aria-label={opened ?? "Folders"}>
        {opened !== undefined && (
          <header>
            <span class="cut mono push">{opened}</span>
            <Button size="small" onClick={() => move(trail.slice(0, -1))}>
              Parent folder
            </Button>
          </header>
        )}
        {problem !== null && <p class="bad padded">{problem.message}</p>}
        {value === null && problem === null && <Skeleton lines={2} />}
        {folders?.length === 0 && <p class="soft padded">It has no folders.</p>}
        <ul class="choices">
          {folders?.map((folder) => (
            <li key={folder.path}>
              <Button variant="plain" aria-pressed={folder.isRepository ? folder.path === path : undefined} onClick={() => choose(folder)}>
                <span class="cut">{opened === undefined ? folder.path : folder.path.split("/").at(-1)}</span>
                {folder.isRepository && <span class="soft">git repository</span>}
              </Button>
            </li>
          ))}
        </ul>
      </fieldset>
    </>
  );
}
