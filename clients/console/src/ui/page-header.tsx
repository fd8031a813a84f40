import type { ComponentChildren, JSX } from "preact";
import { Icon } from "./icon.tsx";
import { Link } from "./link.tsx";

interface PageHeaderProps {
  readonly title: string;
  /** Line below the title. */
  readonly children?: ComponentChildren;
}

/** Header of a page without a session. */
export function PageHeader({ title, children }: PageHeaderProps): JSX.Element {
  return (
    <header class="page-header">
      <Link to={{ page: "home" }} class="icon-button back" aria-label="Back to all sessions">
        <Icon name="back" size={20} />
      </Link>
      <div class="title">
        <h1>{title}</h1>
        {children}
      </div>
    </header>
  );
}
