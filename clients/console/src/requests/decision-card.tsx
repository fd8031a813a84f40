import type { JSX } from "preact";
import type { InboxEntry } from "#sdk";
import { visibleText } from "../content/visible-text.tsx";
import type { Route } from "../page/routes.ts";
import { routeAbout } from "../page/subjects.ts";
import { Link } from "../ui/link.tsx";
import { WaitingFrame } from "./waiting-frame.tsx";

/** An automation that waits for the person's decision, which is made on the page of the run. */
export function DecisionCard({ item, isFolded = false }: { item: InboxEntry; isFolded?: boolean }): JSX.Element {
  const { title, text: question, subject, createdAt } = item;
  const to: Route = routeAbout(subject) ?? { page: "inbox" };
  return (
    <WaitingFrame title={title} to={to} status="needs a decision" since={Date.parse(createdAt)} isFolded={isFolded}>
      <p class="inbox-text" dir="auto">
        {visibleText(question)}
      </p>
      <div class="options">
        <Link to={to} class="button primary">
          Decide
        </Link>
      </div>
    </WaitingFrame>
  );
}
