import type { ComponentChildren, JSX } from "preact";
import { useEffect, useId, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { AgentCommand, Attachment } from "#sdk";
import { attach, detach, filesOf } from "../gateway/attachments.ts";
import { connection } from "../gateway/client.ts";
import { messageOf } from "../page/drafts.ts";
import { preferences } from "../page/preferences.ts";
import { text } from "../texts/en.ts";
import { Icon } from "../ui/icon.tsx";
import { Key } from "../ui/key.tsx";
import { Switch } from "../ui/switch.tsx";
import { CommandList, commandsFor } from "./command-list.tsx";
import { FileChip } from "./file-chip.tsx";
import { sendDraft } from "./send-draft.ts";

/** When a message reaches an agent that works: at once as guidance, or as the next turn. */
export type DeliveryMode = "now" | "next";

export interface Message {
  readonly text: string;
  readonly attachments: readonly Attachment[];
  readonly moment: DeliveryMode;
}

interface ComposerProps {
  /** Name of the draft; see `draftOf`. */
  readonly draft: string;
  readonly placeholder: string;
  /** Sends a message. The text comes back if this fails. */
  readonly onSend: (message: Message) => Promise<unknown>;
  readonly commands?: readonly AgentCommand[];
  /** Stops the running turn. Absent if none is running. */
  readonly onStop?: () => void;
  /** Further controls, after the one for files. */
  readonly children?: ComponentChildren;
  readonly autoFocus?: boolean;
}

/** The text field for messages to an agent. */
export function Composer({
  draft: id,
  placeholder,
  onSend,
  commands = [],
  onStop,
  children,
  autoFocus = false,
}: ComposerProps): JSX.Element {
  const { draft, sending, problem } = messageOf(id);
  const files = filesOf(id);
  const field = useRef<HTMLTextAreaElement>(null);
  const picker = useRef<HTMLInputElement>(null);
  const listId = useId();
  const [moment, setMoment] = useState<DeliveryMode>("now");
  const [active, setActive] = useState(0);
  const isWorking = onStop !== undefined;
  const found = commandsFor(draft.value, commands);
  const isEmpty = draft.value.trim() === "" && files.value.length === 0;
  const isSending = sending.value !== null;

  useLayoutEffect(() => {
    if (field.current === null) return;
    // The height follows the text, up to the limit in the style sheet.
    field.current.style.height = "auto";
    field.current.style.height = `${field.current.scrollHeight}px`;
  }, [draft.value]);
  useLayoutEffect(() => {
    // On touch screens the keyboard would cover half of the page.
    if (autoFocus && matchMedia("(pointer: fine)").matches) field.current?.focus({ preventScroll: true });
  }, [id]);
  useEffect(() => setActive(0), [found.length]);

  // Guidance is text alone.
  const send = (when: DeliveryMode) =>
    sendDraft(id, (content, attachments) => onSend({ text: content, attachments, moment: attachments.length > 0 ? "next" : when }));
  const choose = ({ name }: AgentCommand) => {
    draft.value = `/${name} `;
    field.current?.focus();
  };
  const press = (event: KeyboardEvent) => {
    if (event.isComposing) return;
    const command = found[active];
    if (command !== undefined && ["ArrowUp", "ArrowDown", "Tab", "Enter"].includes(event.key) && !event.shiftKey) {
      event.preventDefault();
      if (event.key === "ArrowUp" || event.key === "ArrowDown") {
        setActive((active + (event.key === "ArrowDown" ? 1 : found.length - 1)) % found.length);
      } else if (event.key === "Enter" && draft.value === `/${command.name}`) {
        void send(moment);
      } else {
        choose(command);
      }
    } else if (event.key === "Enter" && !event.shiftKey) {
      event.preventDefault();
      void send(event.ctrlKey || event.metaKey ? "next" : moment);
    }
  };
  const add = (given: Iterable<File>) => {
    files.value = [...files.value, ...attach(given)];
  };
  const paste = (event: ClipboardEvent) => {
    const pasted = event.clipboardData?.files;
    if (pasted === undefined || pasted.length === 0) return;
    event.preventDefault();
    add(pasted);
  };
  const drop = (event: DragEvent) => {
    const dropped = event.dataTransfer?.files;
    if (dropped === undefined || dropped.length === 0) return;
    event.preventDefault();
    add(dropped);
  };
  const submit = (event: Event) => {
    event.preventDefault();
    void send(moment);
  };

  return (
    <form class="composer" onSubmit={submit} onDragOver={(event) => event.preventDefault()} onDrop={drop}>
      {found.length > 0 && <CommandList id={listId} commands={found} active={active} onChoose={choose} />}
      {problem.value !== null && (
        <p class="bad" role="alert">
          {problem}
        </p>
      )}
      {isSending && connection.value !== "open" && (
        <p class="soft sent-later">
          {text.sentLater} <q>{sending}</q>
        </p>
      )}
      {files.value.length > 0 && (
        <ul class="attached">
          {files.value.map((file) => (
            <FileChip
              key={file.id}
              attached={file}
              isSending={isSending}
              onRemove={() => {
                detach([file]);
                files.value = files.value.filter((other) => other !== file);
              }}
            />
          ))}
        </ul>
      )}
      <textarea
        ref={field}
        rows={1}
        dir="auto"
        value={draft.value}
        placeholder={placeholder}
        aria-label={placeholder}
        aria-controls={found.length > 0 ? listId : undefined}
        aria-activedescendant={found.length > 0 ? `${listId}-${active}` : undefined}
        onInput={({ currentTarget }) => {
          draft.value = currentTarget.value;
        }}
        onKeyDown={press}
        onPaste={paste}
      />
      <div class="controls">
        <input
          ref={picker}
          type="file"
          multiple
          hidden
          onChange={({ currentTarget }) => {
            add(currentTarget.files ?? []);
            // Otherwise the same file cannot be chosen again.
            currentTarget.value = "";
          }}
        />
        <button type="button" class="icon-button" aria-label={text.attach} title={text.attach} onClick={() => picker.current?.click()}>
          <Icon name="attach" size={18} />
        </button>
        {children}
        {isWorking && files.value.length > 0 && <span class="soft">{text.filesGoNext}</span>}
        {isWorking && files.value.length === 0 && (
          <Switch
            label={text.whenToSend}
            value={moment}
            choices={[
              { value: "now", name: text.guideNow },
              { value: "next", name: text.doNext },
            ]}
            onChange={setMoment}
          />
        )}
        <span class="end">
          {isWorking && (
            <button type="button" class="button stop" onClick={onStop}>
              <span class="square" aria-hidden="true" />
              <span class="word">{text.stop}</span>
              {preferences.value.shortcuts && <Key name="Esc" />}
            </button>
          )}
          <button type="submit" class="send" aria-label={text.send} title={text.send} disabled={isEmpty || isSending}>
            <Icon name="up" size={18} />
          </button>
        </span>
      </div>
    </form>
  );
}
