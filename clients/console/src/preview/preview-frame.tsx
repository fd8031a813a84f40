import { Button } from "../ui/button.tsx";
import "../styles/preview.css";
import ExternalLink from "lucide/dist/esm/icons/external-link.mjs";
import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { NewSessionPreview } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { attempt } from "../page/problems.ts";
import { Failure } from "../ui/failure.tsx";
import { Drawing } from "../ui/icon.tsx";
import { Skeleton } from "../ui/status.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { guardTyping } from "./guard-typing.ts";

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
  const [tries, setTries] = useState(0);
  const { value: url, problem } = useLoaded(() => linkTo(preview), [JSON.stringify(preview), revision, tries]);
  const frame = useRef<HTMLIFrameElement>(null);
  useEffect(() => (frame.current === null ? undefined : guardTyping(frame.current)), [url]);
  if (problem !== null) return <Failure message={problem.message} onRetry={() => setTries(tries + 1)} />;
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
    <Button variant="icon" aria-label="Open in a new tab" title="Open in a new tab" onClick={() => attempt(openTab())}>
      <Drawing node={ExternalLink} size={15} />
    </Button>
  );
}
