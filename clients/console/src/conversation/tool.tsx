import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import type { DiffBlock, ToolContent, TurnStarted } from "#sdk";
import { type ToolItem, titleOf } from "#sdk/view";
import { withoutFence } from "../../../shared/turn-text.ts";
import { LazyFileDiff } from "../content/lazy-diff.tsx";
import { MediaView } from "../content/media.tsx";
import { Terminal } from "../content/terminal.tsx";
import { plainScreen } from "../content/terminal-lines.ts";
import { visibleText } from "../content/visible-text.tsx";
import { duration } from "../page/format.ts";
import { approvalText } from "../requests/outcome.ts";
import { commandOf } from "../requests/subject.ts";
import { Icon, type IconName } from "../ui/icon.tsx";
import { memo } from "../ui/memo.ts";
import { Dot } from "../ui/status.tsx";
import type { Permission } from "./turn-parts.ts";

const ICONS: Readonly<Record<string, IconName>> = {
  delete: "edit",
  edit: "edit",
  execute: "terminal",
  fetch: "fetch",
  move: "edit",
  read: "file",
  search: "search",
  think: "thought",
};

interface ToolProps {
  readonly tool: ToolItem;
  readonly permission: Permission | undefined;
  /** Start of its turn. Absent if it is not known. */
  readonly start: TurnStarted | undefined;
}

/** A tool call: edits with their diff, commands with their output, failures with their message, and everything else as one line. */
export const Tool = memo(({ tool, permission, start }: ToolProps) => {
  const { content = [], terminals } = tool;
  const diffs = content.filter((block): block is DiffBlock => block.type === "diff");
  const hasFailed = tool.status === "failed" || tool.status === "interrupted";
  const isCommand = tool.kind === "execute" || terminals.length > 0;
  const title = visibleText(isCommand ? (commandOf(tool.input) ?? tool.title ?? tool.name ?? "Command") : titleOf(tool));
  // Agents report a rejected call as failed, with a message that is meant for their model.
  if (typeof permission === "object" && !permission.approved && terminals.length === 0) {
    return (
      <section class="card tool rejected">
        <header>
          <Icon name="permission" />
          <h3 class={isCommand ? "mono" : ""}>{title}</h3>
          <span class="push" />
          <span class="soft outcome-of">{approvalText(permission) ?? "not allowed"}</span>
        </header>
      </section>
    );
  }
  if (diffs.length > 0 && !hasFailed) {
    return (
      <>
        {diffs.map((diff) => (
          <LazyFileDiff key={diff.path} path={diff.path} oldText={diff.oldText} newText={diff.newText} />
        ))}
      </>
    );
  }
  if (!isCommand && !hasFailed && permission !== "waiting") return <QuietTool tool={tool} />;
  return (
    <section class="card tool">
      <header>
        <Icon name={ICONS[tool.kind ?? ""] ?? "tool"} />
        <h3 class={isCommand ? "mono" : ""}>{title}</h3>
        <State tool={tool} permission={permission} />
      </header>
      {terminals.map((terminal) => (
        <Terminal key={terminal.id} terminal={terminal} start={start} />
      ))}
      {terminals.length === 0 && <Output content={content} output={tool.output} isCommand={isCommand} />}
      {tool.error !== undefined && <p class="bad error">{printed(withoutFence(tool.error), isCommand)}</p>}
    </section>
  );
});

/** What a tool call that changed nothing has returned, behind its title. */
export function QuietTool({ tool }: { tool: ToolItem }): JSX.Element {
  const { kind = "", status, content, output, input, locations = [] } = tool;
  const isRunning = status === "pending" || status === "in_progress";
  // A turn may have hundreds of them, which few people open.
  const [isOpen, setOpen] = useState(false);
  return (
    <details class="quiet-item" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        <Icon name={ICONS[kind] ?? "tool"} />
        <h3>{visibleText(titleOf(tool))}</h3>
        {isRunning ? <Dot state="working" /> : <Icon name="open" size={14} />}
      </summary>
      {isOpen && (
        <div class="card">
          {locations.length > 0 && (
            <p class="mono soft">{locations.map(({ path, line }) => (line === undefined ? path : `${path}:${line}`)).join(", ")}</p>
          )}
          {(content ?? []).length > 0 || output !== undefined ? (
            <Output content={content ?? []} output={output} />
          ) : (
            <Value value={input} />
          )}
        </div>
      )}
    </details>
  );
}

function State({ tool, permission }: Omit<ToolProps, "start">): JSX.Element {
  const { status, durationMs, endedAt = 0 } = tool;
  const isRejected = typeof permission === "object" && !permission.approved;
  // A tool works only from the permission on.
  const took = typeof permission === "object" ? Math.max(0, endedAt - permission.ts) : durationMs;
  return (
    <>
      {permission === "waiting" && (
        <span class="needs-you">
          <Dot state="needs-you" /> Waits for you
        </span>
      )}
      {permission !== undefined && permission !== "waiting" && <span class="soft">{approvalText(permission)}</span>}
      <span class="push" />
      {(status === "pending" || status === "in_progress") && permission !== "waiting" && (
        <>
          <Dot state="working" />
          <span class="unseen">Running</span>
        </>
      )}
      {status === "completed" && took !== undefined && <span class="soft time">{duration(took)}</span>}
      {status === "failed" && !isRejected && <span class="bad">Failed</span>}
      {status === "interrupted" && !isRejected && <span class="bad">Interrupted</span>}
    </>
  );
}

interface OutputProps {
  readonly content: readonly ToolContent[];
  readonly output: unknown;
  readonly isCommand?: boolean;
}

function Output({ content, output, isCommand = false }: OutputProps): ComponentChildren {
  if (content.length === 0) return <Value value={output} isCommand={isCommand} />;
  return content.map((block, index) => {
    if (block.type !== "text") return null;
    const { media, text: description } = block;
    return media === undefined ? (
      <Value key={index} value={withoutFence(description)} isCommand={isCommand} />
    ) : (
      <MediaView key={index} media={media} description={description} />
    );
  });
}

/** Longest value that is shown, in characters. */
const MAX_LENGTH = 20_000;

function Value({ value, isCommand = false }: { value: unknown; isCommand?: boolean }): JSX.Element | null {
  if (value === undefined || value === null || value === "") return null;
  const written = typeof value === "string" ? value : JSON.stringify(value, null, 2);
  const shown = written.length > MAX_LENGTH ? `${written.slice(0, MAX_LENGTH)}…` : written;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to take the focus
    <pre class="value" tabIndex={0}>
      {printed(shown, isCommand)}
    </pre>
  );
}

/** Returns the result of a tool for display. Escape sequences are formatting in that of a command, and content elsewhere. */
function printed(result: string, isCommand: boolean): ComponentChildren {
  return visibleText(isCommand ? plainScreen(result) : result);
}
