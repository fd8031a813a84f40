import "../styles/preview.css";
import ExternalLink from "lucide/dist/esm/icons/external-link.mjs";
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { NewSessionPreview } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { attempt } from "../page/problems.ts";
import { isField } from "../page/typing.ts";
import { IconButton } from "../ui/button.tsx";
import { Failure } from "../ui/failure.tsx";
import { Drawing } from "../ui/icon.tsx";
import { Skeleton } from "../ui/status.tsx";
import { useLoaded } from "../ui/use-loaded.ts";

/** Time for which browsers report a key or a click as user activation, in ms. */
const ACTIVATION_MS = 5000;

interface PreviewProps {
  readonly sessionId: string;
  readonly target: NewSessionPreview;
}

/** Returns a link that works once. */
async function linkTo({ sessionId, target }: PreviewProps): Promise<string> {
  return (await rest.sessionPreviews.create({ sessionId, body: target })).body.url;
}

/** A port or a file of a session, on its own origin. @param revision loads it again when it changes */
export function PreviewFrame({ title, revision, ...preview }: PreviewProps & { title: string; revision: unknown }): JSX.Element {
  const { value: url, problem, reload } = useLoaded(() => linkTo(preview), [JSON.stringify(preview), revision]);
  const frame = useRef<HTMLIFrameElement>(null);
  useEffect(() => (frame.current === null ? undefined : guardFocus(frame.current)), [url]);
  if (problem !== null) return <Failure message={problem} onRetry={reload} />;
  if (url === null) return <Skeleton lines={4} />;
  // A new address in the same element would add to the browser's history.
  return (
    <iframe key={url} ref={frame} class="preview-frame" title={title} src={url} sandbox="allow-scripts allow-same-origin allow-forms" />
  );
}

/** Opens a preview in a tab of the browser. */
export function NewTabButton(preview: PreviewProps): JSX.Element {
  const openTab = async () => void window.open(await linkTo(preview), "_blank", "noreferrer");
  return (
    <IconButton label="Open in a new tab" onClick={() => attempt(openTab())}>
      <Drawing node={ExternalLink} size={15} />
    </IconButton>
  );
}

/**
 * Returns the focus to a text field from which the page in a frame takes it. Applications call `focus()` at each hot reload, and would
 * receive the rest of what the person types. The pointer and Tab still lead into the frame.
 *
 * A click in the frame shows only as user activation, which typing causes too. So after a key the frame ignores the pointer, until this
 * page sees it move.
 *
 * @returns a function that ends the guard
 */
function guardFocus(frame: HTMLIFrameElement): () => void {
  const end = new AbortController();
  const options = { capture: true, passive: true, signal: end.signal };
  let timer: ReturnType<typeof setTimeout> | undefined;
  // Once for each input of the person, because a page that traps the focus would fight for it without end.
  let mayReturn = true;
  const setTyping = (isTyping: boolean) => {
    clearTimeout(timer);
    frame.style.pointerEvents = isTyping ? "none" : "";
    if (isTyping) timer = setTimeout(setTyping, ACTIVATION_MS, false);
  };
  const onInput = (event: Event) => {
    mayReturn = true;
    setTyping(event instanceof KeyboardEvent && event.key !== "Tab" && isField(event.target));
  };
  const giveBack = (field: HTMLElement) => {
    const mayBeWanted = navigator.userActivation.isActive && frame.style.pointerEvents === "";
    if (document.activeElement !== frame || mayBeWanted || !mayReturn) return;
    mayReturn = false;
    field.focus({ preventScroll: true });
  };
  for (const type of ["keydown", "pointermove", "pointerdown", "wheel"]) addEventListener(type, onInput, options);
  // The frame becomes the active element after this event.
  addEventListener("focusout", ({ target }) => isField(target) && setTimeout(giveBack, 0, target), options);
  return () => {
    end.abort();
    setTyping(false);
  };
}
