import type { ButtonHTMLAttributes, JSX } from "preact";

/** Classes of the variants. A `plain` button is styled by its own class, or by the element around it. */
const VARIANTS = { normal: "button", primary: "button primary", danger: "button danger", quiet: "quiet", icon: "icon-button", plain: "" };

/** Appearance of a button. */
export interface ButtonLook {
  /** Default: `normal`. */
  readonly variant?: keyof typeof VARIANTS;
  /** Applies to `normal`, `primary` and `danger`. */
  readonly size?: "small" | "wide" | undefined;
}

interface ButtonProps extends ButtonLook, ButtonHTMLAttributes {
  /** Further classes. */
  readonly class?: string | undefined;
}

/** A button. It submits its form only with `type="submit"`. */
export function Button({ variant = "normal", size, class: className, ...attributes }: ButtonProps): JSX.Element {
  const classes = [VARIANTS[variant], size, className].filter(Boolean).join(" ");
  return <button type="button" class={classes || undefined} {...attributes} />;
}

/** A button with only an icon. Its label is also its tooltip. */
export function IconButton({ label, ...attributes }: ButtonProps & { label: string }): JSX.Element {
  return <Button variant="icon" aria-label={label} title={label} {...attributes} />;
}
