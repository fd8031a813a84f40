import type { ComponentChildren, JSX } from "preact";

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
export function Row({ name, description, children }: { name: string; description?: string; children?: ComponentChildren }): JSX.Element {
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

/** The reason next to the row to which it belongs. */
export function RowProblem({ rejection, row }: { rejection: Rejection | null; row: string }): JSX.Element | null {
  if (rejection?.row !== row) return null;
  return (
    <p class="bad row-problem" role="alert">
      {rejection.reason}
    </p>
  );
}
