import type { ComponentChildren, JSX } from "preact";

/** A link to a page of the repository's host. Whoever reports a check chooses its URL, so other schemes stay text. */
export function HostLink({ url, children }: { url: string | undefined; children: ComponentChildren }): JSX.Element {
  if (url === undefined || !/^https?:\/\//i.test(url)) return <span>{children}</span>;
  return (
    <a href={url} target="_blank" rel="noreferrer">
      {children}
    </a>
  );
}
