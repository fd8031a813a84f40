import type { JSX } from "preact";
import type { InboxEntry } from "#sdk";
import { visibleText } from "../content/visible-text.tsx";
import { now } from "../page/clock.ts";
import { ago } from "../page/format.ts";
import type { Route } from "../page/routes.ts";
import { routeAbout } from "../page/subjects.ts";
import { Link } from "../ui/link.tsx";

/** An automation that waits for the person's decision, which is made on the page of the run. */
export function DecisionCard({ item: { title, text: question, subject, createdAt } }: { item: InboxEntry }): JSX.Element {
  const to: Route = routeAbout(subject) ?? { page: "inbox" };
  return (
    <article class="waiting">
      <header>
        <h3 dir="auto">
          <Link to={to}>{title}</Link>
        </h3>
        <time>{ago(Date.parse(createdAt), now.value)}</time>
      </header>
      <p class="inbox-text" dir="auto">
        {visibleText(question)}
      </p>
      <div class="options">
        <Link to={to} class="button primary">
          Decide
        </Link>
      </div>
    </article>
  );
}
