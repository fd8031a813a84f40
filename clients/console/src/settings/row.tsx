import type { ComponentChildren, JSX } from "preact";
import { GatewayError } from "../../../typescript/src/index.ts";

interface SectionProps {
  readonly title: string;
  readonly description?: string;
  readonly children: ComponentChildren;
}

/** A titled card with rows. */
export function Section({ title, description, children }: SectionProps): JSX.Element {
  return (
    <section>
      <h2>{title}</h2>
      {description !== undefined && <p class="soft">{description}</p>}
      <div class="card rows">{children}</div>
    </section>
  );
}

/** A name, and what can be chosen for it. */
export function Row({ name, description, children }: { name: string; description?: string; children: ComponentChildren }): JSX.Element {
  return (
    <div class="setting">
      <div>
        <span>{name}</span>
        {description !== undefined && <p class="soft">{description}</p>}
      </div>
      {children}
    </div>
  );
}

/** A rejected change: the row that it belongs to, and the reason. */
export interface Rejection {
  readonly row: string;
  readonly reason: string;
}

/** Returns the reason for which the gateway rejected a change, with the message about the field if there is one. */
export function reasonOf(error: unknown): string {
  const [detail] = error instanceof GatewayError ? error.details : [];
  if (detail === undefined) return (error as Error).message;
  // Items of lists have no name of their own.
  const field = detail.path.split("/").findLast((name) => !/^\d*$/.test(name)) ?? "";
  return `${field} ${detail.message}`;
}

/** The reason next to the row to which it belongs. */
export function RowProblem({ rejection, row }: { rejection: Rejection | null; row: string }): JSX.Element | null {
  if (rejection?.row !== row) return null;
  return (
    <p class="bad row-problem" role="alert">
      {rejection.reason}
    </p>
  );
}
