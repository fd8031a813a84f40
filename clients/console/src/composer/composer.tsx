import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import type { AgentCommand, Attachment } from "#sdk";
import { type AttachedFile, attach, attachmentsOf, detach, filesOf, release, retryFailed } from "../gateway/attachments.ts";
import { connection } from "../gateway/client.ts";
import { joined, messageOf } from "../page/drafts.ts";
import { bytes } from "../page/format.ts";
import { preferences } from "../page/preferences.ts";
import { Button } from "../ui/button.tsx";
import { FileButton } from "../ui/file-buttons.tsx";
import { Problem } from "../ui/form.tsx";
import { Icon } from "../ui/icon.tsx";
import { Key } from "../ui/key.tsx";
import { Dot } from "../ui/status.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import type { FindFiles } from "./find-files.ts";
import { MessageField } from "./message-field.tsx";
import { MAX_PROMPT_LENGTH, meantBy, overflowPrompt, textFile, trimDraft } from "./message-text.ts";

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
  /** Sends a message. The text is restored if this fails. */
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
      <Problem message={problem.value} />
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
          {isWorking && <li class="soft">Files go with the next task</li>}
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
        <FileButton variant="icon" aria-label="Add files" title="Add files" input={{ multiple: true }} onFiles={add}>
          <Icon name="attach" size={18} />
        </FileButton>
        <div class="message-options">{children}</div>
        <span class="end">
          {isWorking && !isEmpty && files.value.length === 0 && (
            <span class="small-choice">
              <select
                aria-label="When the agent gets the message"
                value={moment}
                onChange={({ currentTarget }) => setMoment(currentTarget.value as DeliveryMode)}
              >
                <option value="now">Guide now</option>
                <option value="next">Do next</option>
              </select>
            </span>
          )}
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

interface FileChipProps {
  readonly attached: AttachedFile;
  /** Whether the message is on its way. The file cannot be removed then. */
  readonly isSending: boolean;
  readonly onRemove: () => void;
}

/** A file that goes with the next message, and the state of its upload. */
function FileChip({ attached, isSending, onRemove }: FileChipProps): JSX.Element {
  const { name, size, uploaded, preview } = attached;
  const { value, problem } = useLoaded(() => uploaded, [uploaded]);
  return (
    <li class="file-chip">
      {preview === null ? <Icon name="file" /> : <img src={preview} alt="" />}
      <span class="cut">{name}</span>
      {problem !== null && <span class="bad">{problem.message}</span>}
      {problem === null && size !== null && <span class="soft">{bytes(size)}</span>}
      {value === null && problem === null && (
        <>
          <Dot state="working" />
          <span class="unseen">Uploading …</span>
        </>
      )}
      <Button variant="plain" aria-label={`Remove ${name}`} disabled={isSending} onClick={onRemove}>
        <Icon name="close" size={14} />
      </Button>
    </li>
  );
}

/**
 * Sends the text and the files of a draft. If that fails, they are the draft again, and the reason is in its `problem`.
 *
 * @param hasContent whether `send` adds something, so that the text may be empty
 */
async function sendDraft(
  id: string,
  hasContent: boolean,
  send: (text: string, attachments: readonly Attachment[]) => Promise<unknown>,
): Promise<void> {
  const { draft, sending, problem } = messageOf(id);
  const files = filesOf(id);
  const text = trimDraft(draft.value);
  if ((text === "" && files.value.length === 0 && !hasContent) || sending.value !== null) return;
  const sent = retryFailed(files.value);
  files.value = sent;
  // Text also arrives without a paste: by a drop, or from the clipboard of a phone's keyboard.
  const overflow = text.length > MAX_PROMPT_LENGTH ? attach([textFile(text, "message", sent)]) : [];
  const written = overflow[0] === undefined ? text : overflowPrompt(text, overflow[0].name);
  const prompt = written === "" && !hasContent ? promptForFiles(sent.map(({ name }) => name)) : written;
  sending.value = text;
  problem.value = null;
  draft.value = "";
  try {
    await send(prompt, await attachmentsOf([...sent, ...overflow]));
    // The person may have added others in the meantime.
    files.value = files.value.filter((file) => !sent.includes(file));
    sent.forEach(release);
  } catch (error) {
    detach(overflow);
    problem.value = (error as Error).message;
    draft.value = joined(text, draft.value);
  } finally {
    sending.value = null;
  }
}

/** Returns the prompt of a message that has only files. */
function promptForFiles(names: readonly string[]): string {
  return `See the attached ${names.length === 1 ? "file" : "files"}: ${names.join(", ")}`;
}
