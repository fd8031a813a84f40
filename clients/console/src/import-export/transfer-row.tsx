import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import type { Export, Import, TransferProblem } from "#sdk";
import { isOpen, positionOf, summaryOf } from "#sdk/view/transfer-text";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { clockTime, counted } from "../page/format.ts";
import { Button } from "../ui/button.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { Dot } from "../ui/status.tsx";

const STATES = { queued: "Waiting", running: "Running", done: "Done", failed: "Failed", cancelled: "Cancelled" };

const SEVERITIES = { error: "Error", warning: "Warning" };

const DOTS = { queued: "idle", running: "working", done: "done", failed: "failed", cancelled: "idle" } as const;

interface TransferRowProps {
  readonly transfer: Export | Import;
  readonly name: string;
  readonly facts?: readonly string[];
  /** The button of a job that is done. */
  readonly action?: { readonly text: string; readonly label: string; readonly run: () => Promise<void> } | undefined;
  readonly onChanged: () => void;
  readonly children?: ComponentChildren;
}

/** An export or import with its progress, and then with its report. */
export function TransferRow({ transfer, name, facts = [], action, onChanged, children }: TransferRowProps): JSX.Element {
  const { id: jobId, state, progress, message, error, createdAt, report } = transfer;
  const { run, isBusy, problem } = useAction();
  const cancel = {
    text: "Cancel",
    label: `Cancel: ${name}`,
    run: async () => void (await rest.jobs.cancel({ jobId }).finally(onChanged)),
  };
  const button = isOpen(transfer) ? (may("automation:write") ? cancel : undefined) : action;
  return (
    <div class="setting moved">
      <div>
        <span class="moved-name">
          <Dot state={DOTS[state]} /> <bdi>{name}</bdi>
        </span>
        {state === "running" && <progress max={1} value={progress} aria-label={`Progress: ${name}`} />}
        {message !== undefined && <p>{message}</p>}
        <div role="status">
          {report !== undefined && summaryOf(transfer).map((sentence) => <p key={sentence}>{sentence}</p>)}
          {error !== undefined && <p class="bad">{error}</p>}
        </div>
        {children}
        {report !== undefined && report.errors + report.warnings > 0 && <Problems transfer={transfer} {...report} />}
        <p class="soft">{[STATES[state], clockTime(Date.parse(createdAt)), ...facts].join(" · ")}</p>
        <Problem message={problem} />
      </div>
      {button !== undefined && (
        <Button
          variant={button === action ? "primary" : "normal"}
          aria-label={button.label}
          disabled={isBusy}
          onClick={() => run(button.run)}
        >
          {button.text}
        </Button>
      )}
    </div>
  );
}

/** The problems of an export or import. They are loaded when the person opens them. */
function Problems({ transfer, errors, warnings }: { transfer: Export | Import; errors: number; warnings: number }): JSX.Element {
  const [read, setRead] = useState<{ items: readonly TransferProblem[]; nextCursor: string | null } | null>(null);
  const { run, isBusy, problem } = useAction();
  const load = async () => {
    const page = read?.nextCursor ? { cursor: read.nextCursor } : {};
    const { id } = transfer;
    const { body } = await ("what" in transfer
      ? rest.exports.problems({ exportId: id, ...page })
      : rest.imports.problems({ importId: id, ...page }));
    setRead({ items: [...(read?.items ?? []), ...body.items], nextCursor: body.nextCursor });
  };
  return (
    <details class="moved-problems" onToggle={({ currentTarget }) => currentTarget.open && read === null && !isBusy && run(load)}>
      <summary class={errors > 0 ? "bad" : ""}>{problemCounts(errors, warnings)}</summary>
      <ul>
        {read?.items.map((found, index) => (
          <li key={index}>
            <span class={found.severity === "error" ? "bad" : "soft"}>{SEVERITIES[found.severity]}</span> <code>{positionOf(found)}</code>
            <p dir="auto">{found.message}</p>
          </li>
        ))}
      </ul>
      <Problem message={problem} />
      {read?.nextCursor && (
        <Button size="small" disabled={isBusy} onClick={() => run(load)}>
          Show more
        </Button>
      )}
    </details>
  );
}

function problemCounts(errors: number, warnings: number): string {
  return [...(errors === 0 ? [] : [counted(errors, "error")]), ...(warnings === 0 ? [] : [counted(warnings, "warning")])].join(", ");
}
