import type { Signal } from "@preact/signals";
import type { JSX } from "preact";
import { useId, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { AgentCommand } from "#sdk";
import { connection } from "../gateway/client.ts";
import { isSubmitKey } from "../page/keyboard.ts";
import { isWide } from "../page/layout.ts";
import { isWriting } from "../page/typing.ts";
import type { FindFiles } from "./find-files.ts";
import { mentionAt, mentionOf, splitAtMentions } from "./mentions.ts";

/** Height that the list needs below the text field, in pixels. With less, it opens on the side with more room. */
const COMPLETION_LIST_HEIGHT = 260;

const NO_FILE_MATCHES: FileMatches = { query: null, paths: [], note: null };
/** Time without a key after which the search begins, in ms. */
const FILE_SEARCH_DELAY_MS = 50;

interface MessageFieldProps {
  readonly draft: Signal<string>;
  readonly placeholder: string;
  readonly commands: readonly AgentCommand[];
  readonly findFiles: FindFiles | undefined;
  readonly autoFocus: boolean;
  /** Called for a key that sends. */
  readonly onSubmit: (event: KeyboardEvent) => void;
  readonly onPaste: (event: ClipboardEvent) => void;
}

/** Length of a draft up to which its mentions are marked. Marking lays the text out a second time. */
const MAX_MARKED_LENGTH = 10_000;

/** A text area that grows with its text, and completes commands after `/` and files after `@`. */
export function MessageField({ draft, placeholder, commands, findFiles, autoFocus, onSubmit, onPaste }: MessageFieldProps): JSX.Element {
  const field = useRef<HTMLTextAreaElement>(null);
  const marks = useRef<HTMLDivElement>(null);
  const listId = useId();
  /** Text and cursor after the last key; null once the person has moved on. Pasted and restored text opens no list of files. */
  const [typed, setTyped] = useState<{ readonly value: string; readonly cursor: number } | null>(null);
  /** The draft for which the list was closed. */
  const [dismissed, setDismissed] = useState<string | null>(null);
  const [chosen, setChosen] = useState<string | null>(null);
  /** A key that was pressed before the files were known. */
  const waiting = useRef<KeyboardEvent | null>(null);
  const { value } = draft;
  const isDismissed = dismissed === value;
  const canSearch = findFiles !== undefined && connection.value === "open";
  const mention = canSearch && typed?.value === value && !isDismissed ? mentionAt(value, typed.cursor) : null;
  const matches = useFileMatches(findFiles, mention?.query ?? null);
  const isSearching = mention !== null && matches.query !== mention.query;
  const found = isDismissed ? [] : mention === null ? commandsFor(value, commands) : matches.paths.map(fileCompletion);
  const isOpen = found.length > 0 || matches.note !== null;
  const active = Math.max(
    0,
    found.findIndex(({ replacement }) => replacement === chosen),
  );
  const parts = findFiles !== undefined && value.length <= MAX_MARKED_LENGTH ? splitAtMentions(value) : [];

  const alignMarks = () => {
    if (marks.current !== null) marks.current.scrollTop = field.current?.scrollTop ?? 0;
  };
  useLayoutEffect(() => {
    fitHeight(field.current);
    alignMarks();
  }, [value]);
  useLayoutEffect(() => {
    let width = field.current?.clientWidth;
    const observer = new ResizeObserver(() => {
      if (field.current?.clientWidth !== width) requestAnimationFrame(() => fitHeight(field.current));
      width = field.current?.clientWidth;
    });
    if (field.current !== null) observer.observe(field.current);
    // The field also appears when the window gets wider while the person works in the pane.
    const isInPane = document.activeElement?.matches(".pane:not([hidden]) *");
    // On touch screens the keyboard would cover half of the page.
    if (autoFocus && !isInPane && !isWriting() && matchMedia("(pointer: fine)").matches) field.current?.focus({ preventScroll: true });
    return () => observer.disconnect();
  }, [draft]);

  const take = (element: HTMLTextAreaElement, isTyped: boolean) => {
    waiting.current = null;
    draft.value = element.value;
    setTyped(isTyped ? { value: element.value, cursor: element.selectionEnd } : null);
    setDismissed(null);
    setChosen(null);
  };
  const choose = ({ replacement }: Completion) => {
    const element = field.current;
    if (element === null) return;
    const { start, end } = mention ?? { start: 0, end: value.length };
    element.focus();
    element.setSelectionRange(start, replacement.endsWith(" ") && value[end] === " " ? end + 1 : end);
    // Only this command keeps the history for undo.
    if (document.execCommand("insertText", false, replacement)) return;
    element.setRangeText(replacement, element.selectionStart, element.selectionEnd, "end");
    take(element, true);
  };
  const confirm = (event: KeyboardEvent) => {
    const completion = found[active];
    const isWholeCommand = mention === null && completion?.name === value;
    if (completion !== undefined && !(isWholeCommand && isSubmitKey(event))) choose(completion);
    else if (isSubmitKey(event)) onSubmit(event);
  };
  useLayoutEffect(() => {
    const event = waiting.current;
    if (isSearching || event === null) return;
    waiting.current = null;
    if (mention !== null && !matches.hasFailed) confirm(event);
  }, [isSearching]);

  const press = (event: KeyboardEvent) => {
    const { key, shiftKey } = event;
    const isChoice = !shiftKey && (key === "Enter" || key === "Tab") && found.length > 0;
    if (isChoice || isSubmitKey(event) || (key === "Tab" && !shiftKey && isSearching)) {
      // A key that is held would send what it has just completed.
      if (!event.repeat && isSearching) waiting.current = event;
      else if (!event.repeat) confirm(event);
    } else if ((key === "ArrowUp" || key === "ArrowDown") && !shiftKey && !event.altKey && found.length > 0) {
      setChosen(found.at((active + (key === "ArrowDown" ? 1 : -1)) % found.length)?.replacement ?? null);
    } else if (key === "Escape" && (isOpen || isSearching)) {
      setDismissed(value);
    } else {
      if (/^(Arrow|Home|End|Page)/.test(key)) setTyped(null);
      return;
    }
    event.preventDefault();
  };

  return (
    <>
      <div class="message-field">
        {parts.length > 1 && (
          <div ref={marks} class="mention-marks" dir="auto" aria-hidden="true">
            {parts.map((part, index) => (index % 2 === 0 ? part : <mark key={index}>{part}</mark>))}
            {"\n"}
          </div>
        )}
        <textarea
          ref={field}
          rows={1}
          dir="auto"
          value={value}
          placeholder={isWide.value && findFiles !== undefined ? `${placeholder} (/ commands, @ files)` : placeholder}
          aria-label={placeholder}
          aria-controls={found.length > 0 ? listId : undefined}
          aria-activedescendant={found.length > 0 ? `${listId}-${active}` : undefined}
          onInput={(event) => take(event.currentTarget, !/^insertFrom(Paste|Drop)/.test(event.inputType))}
          onKeyDown={press}
          onPaste={onPaste}
          onScroll={alignMarks}
          onClick={() => setTyped(null)}
          onBlur={() => setTyped(null)}
        />
      </div>
      {isOpen && (
        <CompletionList
          id={listId}
          label={mention === null ? "Commands of the agent" : "Files"}
          completions={found}
          active={active}
          note={matches.note}
          onChoose={choose}
        />
      )}
    </>
  );
}

/** Returns the commands that a draft begins to name; none once it has more than a name. */
function commandsFor(draft: string, commands: readonly AgentCommand[]): Completion[] {
  const typed = /^\/(\S*)$/.exec(draft)?.[1]?.toLowerCase();
  const named = typed === undefined ? [] : commands.filter(({ name }) => name.toLowerCase().startsWith(typed));
  return named.map(({ name, hint, description }) => ({ name: `/${name}`, hint, description, replacement: `/${name} ` }));
}

function fileCompletion(path: string): Completion {
  const nameAt = path.lastIndexOf("/", path.length - 2) + 1;
  return { name: path.slice(nameAt), description: path.slice(0, nameAt), replacement: mentionOf(path) };
}

/** Makes a field as high as its text, up to the limit in the style sheet. */
function fitHeight(field: HTMLTextAreaElement | null): void {
  const frame = field?.parentElement;
  if (field == null || frame == null || field.clientWidth === 0) return;
  // While the field is measured, the conversation above it must not grow: that would scroll it.
  frame.style.minHeight = `${frame.offsetHeight}px`;
  field.style.height = "auto";
  field.style.height = `${field.scrollHeight}px`;
  frame.style.minHeight = "";
}

/** A command or a file that completes what is being typed. */
interface Completion {
  readonly name: string;
  /** Shown after the name. */
  readonly hint?: string | undefined;
  readonly description: string;
  /** Text that replaces what was typed. */
  readonly replacement: string;
}

interface CompletionListProps {
  readonly id: string;
  readonly label: string;
  readonly completions: readonly Completion[];
  /** Index of the completion that Enter takes. */
  readonly active: number;
  readonly note: string | null;
  readonly onChoose: (completion: Completion) => void;
}

/** Completions beside the text field. */
function CompletionList({ id, label, completions, active, note, onChoose }: CompletionListProps): JSX.Element {
  const frame = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const { top = 0, bottom = 0 } = frame.current?.parentElement?.getBoundingClientRect() ?? {};
    frame.current?.toggleAttribute("data-below", innerHeight - bottom > Math.min(COMPLETION_LIST_HEIGHT, top));
  }, []);
  useLayoutEffect(() => {
    document.getElementById(`${id}-${active}`)?.scrollIntoView({ block: "nearest" });
  }, [active, completions[0]?.replacement]);
  return (
    <div ref={frame} class="completions">
      {completions.length > 0 && (
        <div id={id} role="listbox" aria-label={label} tabIndex={0} onMouseDown={(event) => event.preventDefault()}>
          {completions.map((completion, index) => (
            // biome-ignore lint/a11y/useFocusableInteractive: the focus stays in the text field, which names the active option
            // biome-ignore lint/a11y/useKeyWithClickEvents: the text field handles the keys
            <div
              key={completion.replacement}
              id={`${id}-${index}`}
              role="option"
              aria-selected={index === active}
              onClick={() => onChoose(completion)}
            >
              <span class="mono cut">
                {completion.name} {completion.hint !== undefined && <span class="soft">{completion.hint}</span>}
              </span>
              <span class="soft cut">{completion.description}</span>
            </div>
          ))}
        </div>
      )}
      {note !== null && (
        <p class="soft" role="status">
          {note}
        </p>
      )}
    </div>
  );
}

/** Result of a search for files. */
interface FileMatches {
  readonly query: string | null;
  readonly paths: readonly string[];
  /** Explains missing paths; null if there is nothing to explain. */
  readonly note: string | null;
  readonly hasFailed?: boolean;
}

/** Returns the files for a query. Until they are known, it returns those of the query before. */
function useFileMatches(find: FindFiles | undefined, query: string | null): FileMatches {
  const [matches, setMatches] = useState(NO_FILE_MATCHES);
  useLayoutEffect(() => {
    if (find === undefined || query === null) return setMatches(NO_FILE_MATCHES);
    const search = new AbortController();
    const timer = setTimeout(async () => {
      const found = await findFileMatches(find, query, search.signal);
      if (!search.signal.aborted) setMatches(found);
    }, FILE_SEARCH_DELAY_MS);
    return () => {
      clearTimeout(timer);
      search.abort();
    };
  }, [query]);
  return query === null ? NO_FILE_MATCHES : matches;
}

async function findFileMatches(find: FindFiles, query: string, signal: AbortSignal): Promise<FileMatches> {
  try {
    const found = await find(query, signal);
    if (found === null) return { ...NO_FILE_MATCHES, query };
    // A folder that was chosen lists its content.
    const paths = found.paths.filter((path) => path !== query || !path.endsWith("/"));
    return {
      query,
      paths,
      note: found.incomplete ? "There are too many files to search all of them." : paths.length === 0 ? "No file matches." : null,
    };
  } catch (error) {
    return { query, paths: [], note: `Files cannot be searched. ${(error as Error).message}`, hasFailed: true };
  }
}
