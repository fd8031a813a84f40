import type { AnchorHTMLAttributes, ComponentChildren, JSX } from "preact";
import { addressOf, open } from "../page/router.ts";
import type { Route } from "../page/routes.ts";
import { mayDiscard } from "../page/unsaved.ts";

type Attributes = Pick<AnchorHTMLAttributes, "class" | "title" | "aria-label" | "aria-current">;

interface LinkProps extends Attributes {
  readonly to: Route;
  /** Called when the link is followed on this page. */
  readonly onOpen?: () => void;
  readonly children: ComponentChildren;
}

/** A link to another page of the console. */
export function Link({ to, onOpen, children, ...attributes }: LinkProps): JSX.Element {
  const click = (event: MouseEvent) => {
    // The browser opens new tabs and windows.
    if (event.button !== 0 || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    const dialog = (event.target as Element).closest("dialog");
    if (dialog !== null && !mayDiscard(dialog)) return;
    onOpen?.();
    open(to);
  };
  return (
    <a {...attributes} href={addressOf(to)} onClick={click}>
      {children}
    </a>
  );
}
