import { type ComponentChildren, createContext, type JSX } from "preact";
import { useContext, useEffect, useRef, useState } from "preact/hooks";
import { connection } from "../../gateway/client.ts";
import { mayChange } from "../../gateway/may-change.ts";
import { sessions } from "../../gateway/sessions.ts";
import { placeOfUrl, previewQuery } from "../../page/preview-place.ts";
import { route } from "../../page/router.ts";
import type { Route } from "../../page/routes.ts";
import { Link } from "../../ui/link.tsx";
import { useLoaded } from "../../ui/use-loaded.ts";
import { fileNamed, type LinkTarget, linkTarget, slugOf } from "./link-target.ts";

/** The session and the file that a text belongs to. */
export interface Origin {
  /** Default: the session of the current page. */
  readonly sessionId?: string | undefined;
  /** Path of the workspace's file that contains the text; undefined for an answer. */
  readonly path?: string | undefined;
}

export const OriginContext = createContext<Origin>({});
const WithinLink = createContext(false);

/** Images that an address contains. */
const EMBEDDED = /^data:image\/(?:png|jpeg|gif|webp|avif|svg\+xml)[;,]/i;

interface LinkProps {
  readonly address: string;
  readonly title?: string | undefined;
  readonly children: ComponentChildren;
}

function useTarget(address: string): { target: LinkTarget | null; sessionId: string | undefined } {
  const origin = useContext(OriginContext);
  const page = route.peek();
  const sessionId = origin.sessionId ?? ("sessionId" in page ? page.sessionId : undefined);
  const cwd = sessions.peek()?.get(sessionId ?? "")?.session.cwd;
  return { target: linkTarget(address, { path: origin.path, cwd }), sessionId };
}

/** Returns the preview of an address on the loopback of a session; null for other addresses, and for those who cannot open it. */
function previewOf(url: string, sessionId = ""): Route | null {
  const place = placeOfUrl(url);
  const session = sessions.peek()?.get(sessionId)?.session;
  if (place === null || session === undefined || !mayChange(session) || new URL(url).origin === location.origin) return null;
  return { page: "preview", sessionId, query: previewQuery(place) };
}

/** A link to the web, to a preview, to a heading of the text or to a file of the workspace. With any other address it is text. */
export function MarkdownLink({ address, title, children }: LinkProps): JSX.Element {
  const { target, sessionId } = useTarget(address);
  const isNested = useContext(WithinLink);
  const content = <WithinLink.Provider value={true}>{children}</WithinLink.Provider>;
  if (isNested) return content;
  if (target?.kind === "web") {
    const preview = previewOf(target.url, sessionId);
    if (preview !== null) {
      return (
        <Link to={preview} title={title}>
          {content}
        </Link>
      );
    }
    return (
      <a href={target.url} title={title} target="_blank" rel="noreferrer">
        {content}
      </a>
    );
  }
  if (target?.kind === "heading") {
    const isHeading = (element: Element) => element.matches("h4, h5, h6") && slugOf(element.textContent ?? "") === target.slug;
    return (
      <a href={address} title={title} onClick={(event) => jump(event, isHeading)}>
        {content}
      </a>
    );
  }
  if (target === null || sessionId === undefined) return <span title={address}>{children}</span>;
  const { path, line } = target;
  const position = line === undefined ? path : `${path}:${line}`;
  return (
    <Link to={{ page: "file", sessionId, path, query: line === undefined ? "" : `?line=${line}` }} title={title ?? position}>
      {content}
    </Link>
  );
}

/** A word that may be a path. It is looked up when it first comes into sight, and becomes a link if the workspace has that file. */
export function PathLink({ address, children }: LinkProps): JSX.Element {
  const { target, sessionId } = useTarget(address);
  const element = useRef<HTMLSpanElement>(null);
  const [wasSeen, setSeen] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => entries.some(({ isIntersecting }) => isIntersecting) && setSeen(true));
    if (element.current !== null) observer.observe(element.current);
    return () => observer.disconnect();
  }, []);
  const isAnswer = useContext(OriginContext).path === undefined;
  const { value: found } = useLoaded(async () => {
    if (!wasSeen || !isAnswer || target?.kind !== "file" || sessionId === undefined) return null;
    const { rest } = await import("../../gateway/rest.ts");
    const path = fileNamed(target.path, (await rest.sessionFiles.find({ sessionId, query: target.path })).body.paths);
    return path && `${encodeURIComponent(path)}:${target.line ?? 0}`;
  }, [address, wasSeen]);
  return <span ref={element}>{found ? <MarkdownLink address={`./${found}`}>{children}</MarkdownLink> : children}</span>;
}

/** Moves to the first matching element of the text that contains a link, without changing the page's address. */
export function jump(click: MouseEvent, isTarget: (element: HTMLElement) => boolean): void {
  click.preventDefault();
  const text = (click.currentTarget as Element).closest(".prose");
  const target = Array.from(text?.querySelectorAll<HTMLElement>("h4, h5, h6, [data-footnote], [data-reference]") ?? []).find(isTarget);
  if (target === undefined) return;
  if (!target.matches("a")) target.tabIndex = -1;
  target.scrollIntoView({ block: target.matches("a, li") ? "nearest" : "start" });
  target.focus({ preventScroll: true });
}

/** An image of the workspace. Images on the web are links: loading them would reveal to others that the text is being read. */
export function MarkdownImage({ address, title, description }: Omit<LinkProps, "children"> & { description: string }): JSX.Element {
  const { target, sessionId } = useTarget(address);
  const path = target?.kind === "file" ? target.path : null;
  const [shown, setShown] = useState<{ readonly address: string; readonly source: string | null } | null>(null);
  const isOnline = connection.value === "open";
  useLoaded(async () => {
    if (shown?.address === address || path === null || sessionId === undefined || !isOnline) return;
    const { imageSource, imageTypeOf, readWorkspaceFile } = await import("../../gateway/workspace-files.ts");
    const type = imageTypeOf(path);
    if (type !== null) setShown({ address, source: await imageSource(await readWorkspaceFile(sessionId, path), type) });
  }, [address, path, sessionId, isOnline]);
  if (EMBEDDED.test(address)) return <img class="image" src={address} alt={description} title={title} />;
  const source = shown?.address === address ? shown.source : null;
  const name = description || path || address;
  return (
    <MarkdownLink address={address} title={title}>
      {source === null ? name : <img class="image" src={source} alt={name} onError={() => setShown({ address, source: null })} />}
    </MarkdownLink>
  );
}
