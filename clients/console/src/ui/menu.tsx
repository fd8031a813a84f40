import { type ComponentChildren, createContext, type JSX } from "preact";
import { useId, useRef, useState } from "preact/hooks";
import { Button } from "./button.tsx";
import { Icon, type IconName } from "./icon.tsx";

/** Distance between a menu and the edges of the page, in pixels. */
const MARGIN = 8;
/** Distance between a menu and its button, in pixels. */
const GAP = 4;

/** Whether the surrounding menu is open. */
export const IsMenuOpen = createContext(false);

interface MenuProps {
  readonly label: string;
  readonly icon: IconName;
  /** Whether it has fields instead of actions. It then stays open until the person clicks beside it. */
  readonly isForm?: boolean;
  /** Whether the button shows its label before the icon. */
  readonly isLabelled?: boolean;
  /** Further classes of the button. */
  readonly class?: string;
  readonly children: ComponentChildren;
}

/** A button that opens a list of actions below it, or above it at the end of the page. */
export function Menu({ label, icon, isForm = false, isLabelled = false, class: className, children }: MenuProps): JSX.Element {
  const id = useId();
  const button = useRef<HTMLButtonElement>(null);
  const [isOpen, setOpen] = useState(false);
  const place = ({ currentTarget, newState }: ToggleEvent & { currentTarget: HTMLElement }) => {
    setOpen(newState === "open");
    if (newState === "open" && button.current !== null) placeMenu(currentTarget, button.current);
  };
  const click = ({ currentTarget }: { currentTarget: HTMLElement }) => {
    if (!isForm) currentTarget.hidePopover();
  };
  return (
    <>
      <Button variant={isLabelled ? "normal" : "icon"} class={className} ref={button} popovertarget={id} aria-label={label} title={label}>
        {isLabelled && label}
        <Icon name={icon} size={isLabelled ? 14 : 18} />
      </Button>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: only the click on an action is handled, which closes the menu */}
      {/* biome-ignore lint/a11y/useKeyWithClickEvents: keys that press a button send a click, too */}
      <div id={id} class="menu" popover="auto" onToggle={place} onClick={click}>
        <IsMenuOpen.Provider value={isOpen}>{children}</IsMenuOpen.Provider>
      </div>
    </>
  );
}

interface MenuItemProps {
  /** Whether the action deletes something. */
  readonly isDangerous?: boolean;
  readonly disabled?: boolean;
  readonly onClick: () => void;
  readonly children: ComponentChildren;
}

/** An action in a `Menu`. */
export function MenuItem({ isDangerous, ...attributes }: MenuItemProps): JSX.Element {
  return <Button variant="plain" class={isDangerous ? "bad" : undefined} {...attributes} />;
}

/** Moves an open menu to its button. */
export function placeMenu(menu: HTMLElement, button: HTMLElement): void {
  const { left, right, top, bottom } = button.getBoundingClientRect();
  const { offsetWidth: width, offsetHeight: height, style } = menu;
  const isLeft = left + width + MARGIN <= innerWidth;
  style.left = `${isLeft ? left : Math.max(MARGIN, right - width)}px`;
  style.top = `${bottom + GAP + height + MARGIN <= innerHeight ? bottom + GAP : Math.max(MARGIN, top - GAP - height)}px`;
}
