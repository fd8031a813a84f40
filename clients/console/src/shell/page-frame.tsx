import type { ComponentChildren, JSX } from "preact";
import { stepUp } from "../gateway/sign-in/step-up.ts";
import type { Route } from "../page/routes.ts";
import { Icon } from "../ui/icon.tsx";
import { Lazy } from "../ui/lazy.tsx";
import { Link } from "../ui/link.tsx";

interface PageFrameProps {
  readonly title: string;
  /** Line below the title. */
  readonly subtitle?: ComponentChildren;
  /** The page above this one. */
  readonly back: Route;
  /** Buttons beside the title. */
  readonly actions?: ComponentChildren;
  /** Whether the content fills the page and scrolls by itself. */
  readonly isFilled?: boolean;
  readonly children: ComponentChildren;
}

const loadStepUp = async () => (await import("./step-up-dialog.tsx")).StepUpDialog;

/** Frame of a page below another one, with buttons beside its title. */
export function PageFrame({ title, subtitle, back, actions, isFilled = false, children }: PageFrameProps): JSX.Element {
  const isBelowHome = back.page === "home";
  return (
    <div class="plain-page">
      <header class="page-header frame-header">
        <Link to={back} class={`icon-button ${isBelowHome ? "back" : ""}`} aria-label={isBelowHome ? "Back to all sessions" : "Back"}>
          <Icon name="back" size={20} />
        </Link>
        <div class="title">
          <h1 title={title} dir="auto">
            {title}
          </h1>
          {subtitle !== undefined && <p>{subtitle}</p>}
        </div>
        {actions}
      </header>
      {isFilled ? (
        children
      ) : (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to take the focus
        <div class="scroller" tabIndex={0}>
          <div class="column settings">{children}</div>
        </div>
      )}
      {stepUp.value !== null && <Lazy load={loadStepUp} properties={stepUp.value} />}
    </div>
  );
}
