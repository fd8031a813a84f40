import { Component, type ComponentChild, type ComponentChildren } from "preact";

/** Text in place of a part that has failed to render. */
export const CANNOT_BE_SHOWN = "This part of the page cannot be shown because of an error in it. The rest works.";

interface Properties {
  /** Drawn in place of content that cannot be drawn. */
  readonly instead: ComponentChild;
  readonly children: ComponentChildren;
}

/** Keeps an error in one part of the page from taking the rest with it. */
export class ErrorBoundary extends Component<Properties, { failed: boolean }> {
  override state = { failed: false };

  static override getDerivedStateFromError(): { failed: boolean } {
    return { failed: true };
  }

  override render({ instead, children }: Properties, { failed }: { failed: boolean }): ComponentChild {
    return failed ? instead : children;
  }
}
