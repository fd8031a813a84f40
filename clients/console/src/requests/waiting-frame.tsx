import type { ComponentChildren, JSX, Ref } from "preact";
import { useEffect, useState } from "preact/hooks";
import { now } from "../page/clock.ts";
import { ago } from "../page/format.ts";
import { isWide } from "../page/layout.ts";
import type { Route } from "../page/routes.ts";
import { Button } from "../ui/button.tsx";
import { Icon } from "../ui/icon.tsx";
import { Link } from "../ui/link.tsx";

export interface WaitingFrameProps {
  readonly title: string;
  readonly to: Route;
  /** A short phrase that follows the title while the card is folded. */
  readonly status: string;
  /** Unix milliseconds. */
  readonly since: number;
  /** Whether it begins as one line. */
  readonly isFolded: boolean;
  readonly card?: Ref<HTMLElement>;
  readonly children: ComponentChildren;
}

/** The card of something that needs the person. */
export function WaitingFrame({ title, to, status, since, isFolded, card = null, children }: WaitingFrameProps): JSX.Element {
  const [isOpen, setOpen] = useState(!isFolded);
  // A further card must not fold one that the person is answering.
  useEffect(() => setOpen(!isFolded), [isWide.value]);
  return (
    <article ref={card} class={isOpen ? "waiting" : "waiting is-folded"}>
      <header>
        <h3 dir="auto">
          <Link to={to}>{title}</Link>
        </h3>
        {!isOpen && <span class="soft cut">{status}</span>}
        <time>{ago(since, now.value)}</time>
        {(isFolded || !isOpen) && (
          <Button variant="icon" aria-label={`Details: ${title}`} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            <Icon name="open" />
          </Button>
        )}
      </header>
      {children}
    </article>
  );
}
