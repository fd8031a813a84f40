import type { ComponentChildren, JSX } from "preact";
import { useId, useState } from "preact/hooks";
import { visibleText } from "../content/visible-text.tsx";
import { rest } from "../gateway/rest.ts";
import { open } from "../page/router.ts";
import { baseName } from "../page/tree-rows.ts";
import { Icon } from "../ui/icon.tsx";
import { useLoaded } from "../ui/use-loaded.ts";

/** A field that finds files by a part of their path. While it has a text, the results take the place of its children. */
export function FileFinder({ sessionId, children }: { sessionId: string; children: ComponentChildren }): JSX.Element {
  const id = useId();
  const [query, setQuery] = useState("");
  const [active, setActive] = useState(0);
  const find = () => rest.sessionFiles.find({ sessionId, query: query.trim() }).then(({ body }) => body);
  const isFinding = query.trim() !== "";
  const { value, problem } = useLoaded(async () => (isFinding ? { ...(await find()), query } : null), [sessionId, query]);
  const paths = isFinding ? (value?.paths ?? []).map((path) => path.replace(/\/$/, "")) : [];
  const choose = (path: string | undefined) => {
    if (path === undefined) return;
    setQuery("");
    open({ page: "file", sessionId, path, query: "" });
  };
  const press = (event: KeyboardEvent) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (!isFinding || (step === undefined && event.key !== "Enter" && event.key !== "Escape")) return;
    event.preventDefault();
    if (step !== undefined) {
      const next = Math.max(0, Math.min(paths.length - 1, active + step));
      setActive(next);
      document.getElementById(`${id}-${next}`)?.scrollIntoView({ block: "nearest" });
    } else if (event.key === "Escape") setQuery("");
    else if (value?.query === query) choose(paths[active]);
    // Enter can come before the results of the last letter.
    else
      find().then(
        ({ paths: [first] }) => choose(first?.replace(/\/$/, "")),
        () => undefined,
      );
  };
  return (
    <>
      <label class="file-finder">
        <Icon name="search" size={14} />
        <input
          role="combobox"
          aria-label="Go to file"
          aria-expanded={paths.length > 0}
          aria-controls={id}
          aria-activedescendant={active < paths.length ? `${id}-${active}` : undefined}
          placeholder="Go to file"
          autocomplete="off"
          autocapitalize="off"
          spellcheck={false}
          value={query}
          onInput={({ currentTarget }) => {
            setQuery(currentTarget.value);
            setActive(0);
          }}
          onKeyDown={press}
        />
      </label>
      <div class="files-list">
        {isFinding ? null : children}
        <div id={id} class="file-matches" role="listbox" aria-label="Matching files" hidden={paths.length === 0}>
          {paths.map((path, index) => (
            // biome-ignore lint/a11y/useKeyWithClickEvents: the field handles the keys
            <div
              key={path}
              id={`${id}-${index}`}
              role="option"
              tabIndex={-1}
              aria-selected={index === active}
              title={path}
              onClick={() => choose(path)}
            >
              <span class="cut">{visibleText(baseName(path))}</span>
              <span class="soft cut">{path.slice(0, -baseName(path).length)}</span>
            </div>
          ))}
        </div>
        {isFinding && problem !== null && <p class="tree-note bad">{problem.message}</p>}
        {isFinding && value?.paths.length === 0 && <p class="tree-note">No file matches. Ignored folders are not searched.</p>}
        {isFinding && value?.incomplete && <p class="tree-note">The workspace is too large to search all of it.</p>}
      </div>
    </>
  );
}
