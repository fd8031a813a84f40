import type { JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import type { Folder } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { Button } from "../ui/button.tsx";
import { TextField } from "../ui/fields.tsx";
import { Skeleton } from "../ui/status.tsx";
import { all, PAGE } from "../ui/use-lists.ts";
import { useLoaded } from "../ui/use-loaded.ts";

/** A field for the path of a repository, with the folders of the gateway's machine to choose from. */
export function FolderField({ name }: { name: string }): JSX.Element {
  const [path, setPath] = useState("");
  /** The folders that were opened, outermost first. */
  const [trail, setTrail] = useState<readonly string[]>([]);
  const frame = useRef<HTMLFieldSetElement>(null);
  const opened = trail.at(-1);
  const { value, problem } = useLoaded(
    () => all(rest.folders.list({ limit: PAGE, ...(opened === undefined ? {} : { path: opened }) })),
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
        {folders?.length === 0 && (
          <p class="soft padded">
            {opened === undefined
              ? "The operator permits no folders. REPOSITORY_ROOTS lists those that can be added."
              : "It has no folders."}
          </p>
        )}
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
