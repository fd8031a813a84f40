import type { ComponentChildren, JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import type { AgentCommand, Attachment } from "#sdk";
import { attach, detach, filesOf } from "../gateway/attachments.ts";
import { connection } from "../gateway/client.ts";
import { messageOf } from "../page/drafts.ts";
import { preferences } from "../page/preferences.ts";
import { Button } from "../ui/button.tsx";
import { Icon } from "../ui/icon.tsx";
import { Key } from "../ui/key.tsx";
import { Switch } from "../ui/switch.tsx";
import { FileChip } from "./file-chip.tsx";
import type { FindFiles } from "./find-files.ts";
import { MessageField } from "./message-field.tsx";
import { MAX_PROMPT_LENGTH, meantBy, textFile } from "./message-text.ts";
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
  /** Completes files after `@`. */
  readonly findFiles?: FindFiles;
  /** Shown above the text. */
  readonly above?: ComponentChildren;
  /** Whether `onSend` adds something to the message, which may then have an empty text. */
  readonly hasContent?: boolean;
  /** Stops the running turn. Absent if none is running. */
  readonly onStop?: () => void;
  /** Further controls, after the one for files. */
  readonly children?: ComponentChildren;
  readonly autoFocus?: boolean;
  /** Text of the button that sends. Default: an arrow. */
  readonly action?: string;
}

/** Length of the part of a waiting message that is drawn. The style sheet cuts it sooner, with an ellipsis. */
const MAX_QUOTE_LENGTH = 1000;

/** The text field for messages to an agent. */
export function Composer({
  draft: id,
  placeholder,
  onSend,
  commands = [],
  findFiles,
  above,
  hasContent = false,
  onStop,
  children,
  autoFocus = false,
  action,
}: ComposerProps): JSX.Element {
  const { draft, sending, problem } = messageOf(id);
  const files = filesOf(id);
  const picker = useRef<HTMLInputElement>(null);
  const [moment, setMoment] = useState<DeliveryMode>("now");
  const isWorking = onStop !== undefined;
  const isEmpty = draft.value.trim() === "" && files.value.length === 0 && !hasContent;
  const isSending = sending.value !== null;

  // Guidance is text alone.
  const send = (when: DeliveryMode) =>
    sendDraft(id, hasContent, (content, attachments) =>
      onSend({ text: content, attachments, moment: attachments.length > 0 ? "next" : when }),
    );
  const add = (given: Iterable<File>) => {
    files.value = [...files.value, ...attach(given)];
  };
  const paste = (event: ClipboardEvent) => {
    const data = event.clipboardData;
    if (data === null) return;
    const pasted = meantBy({ plain: data.getData("text/plain"), html: data.getData("text/html"), files: [...data.files] });
    const { selectionStart, selectionEnd } = event.target as HTMLTextAreaElement;
    const isTooLong = pasted.plain !== "" && draft.value.length - (selectionEnd - selectionStart) + pasted.plain.length > MAX_PROMPT_LENGTH;
    const attached = isTooLong ? [...pasted.files, textFile(pasted.plain, "pasted-text", files.value)] : pasted.files;
    if (attached.length === 0) return;
    if (isTooLong || pasted.plain === "") event.preventDefault();
    add(attached);
  };
  const drop = (event: DragEvent) => {
    const dropped = event.dataTransfer?.files;
    if (dropped === undefined || dropped.length === 0) return;
    event.preventDefault();
    add(dropped);
  };
  const press = (event: KeyboardEvent) => {
    // Browsers submit a form for Enter on one of its options.
    if (event.key === "Enter" && event.target instanceof HTMLInputElement) event.preventDefault();
  };
  const submit = (event: Event) => {
    event.preventDefault();
    void send(moment);
  };

  return (
    <form class="composer" onSubmit={submit} onKeyDown={press} onDragOver={(event) => event.preventDefault()} onDrop={drop}>
      {problem.value !== null && (
        <p class="bad" role="alert">
          {problem}
        </p>
      )}
      {isSending && connection.value !== "open" && (
        <p class="soft sent-later">
          Will be sent when the connection is back: <q>{sending.value?.slice(0, MAX_QUOTE_LENGTH)}</q>
        </p>
      )}
      {above}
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
      <MessageField
        draft={draft}
        placeholder={placeholder}
        commands={commands}
        findFiles={findFiles}
        autoFocus={autoFocus}
        onSubmit={({ ctrlKey, metaKey }) => void send(ctrlKey || metaKey ? "next" : moment)}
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
        <Button variant="icon" aria-label="Add files" title="Add files" onClick={() => picker.current?.click()}>
          <Icon name="attach" size={18} />
        </Button>
        {children}
        {isWorking && files.value.length > 0 && <span class="soft">Files go with the next task</span>}
        {isWorking && files.value.length === 0 && (
          <Switch
            label="When the agent gets the message"
            value={moment}
            choices={[
              { value: "now", name: "Guide now" },
              { value: "next", name: "Do next" },
            ]}
            onChange={setMoment}
          />
        )}
        <span class="end">
          {isWorking && (
            <Button class="stop" onClick={onStop}>
              <span class="square" aria-hidden="true" />
              <span class="word">Stop</span>
              {preferences.value.shortcuts && <Key name="Esc" />}
            </Button>
          )}
          <Button
            type="submit"
            variant={action ? "primary" : "plain"}
            class={action ? undefined : "send"}
            aria-label={action ?? "Send"}
            title={action ?? "Send"}
            disabled={isEmpty || isSending}
          >
            {action ?? <Icon name="up" size={18} />}
          </Button>
        </span>
      </div>
    </form>
  );
}
