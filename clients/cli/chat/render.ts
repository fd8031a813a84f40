import type { SessionItem, TerminalStream } from "#sdk";
import { advance, EMPTY_VIEW, type SessionView } from "#sdk/view";
import { accountText } from "../../shared/account-text.ts";
import { formatEvent, subagentMargin, wrapEvent } from "../format/format-event.ts";
import { EMPTY_STREAM, type MarkdownStream, streamMarkdown } from "../format/markdown.ts";
import { harmless, type Style } from "../style.ts";
import { printedPart, unprintedEnd } from "./terminal-output.ts";

/** State of the output that affects how the next event is printed. */
export interface RenderState {
  /** The stream being printed. Its next piece continues on the same line, anything else starts a new line. */
  readonly flow: "none" | "text" | "thought" | `terminal ${string}` | `subagent ${string}`;
  readonly atLineStart: boolean;
  /** Whether the current thought was already printed as it arrived. */
  readonly thoughtSeen: boolean;
  /** The session as printed so far, without earlier turns. */
  readonly view: SessionView;
  readonly markdown: MarkdownStream;
}

/** A text to print, and the state after it. */
export interface Rendered {
  readonly text: string;
  readonly state: RenderState;
}

export interface RenderOptions {
  readonly style: Style;
  /** Whether a person reads the output, who gets rendered Markdown and each edit once. */
  readonly isInteractive?: boolean;
  /** Columns at which prose is wrapped. */
  readonly width?: number | undefined;
  /** Whether a turn was typed in this terminal, so that its text is already visible. */
  readonly isTyped: (clientTurnId: string | undefined) => boolean;
  /** The user's own folder, if the session works in it. */
  readonly cwd?: string | undefined;
}

export const INITIAL_STATE: RenderState = { flow: "none", atLineStart: true, thoughtSeen: false, view: EMPTY_VIEW, markdown: EMPTY_STREAM };

/** Formats an event of a session for a terminal. Pure. */
export function render(before: RenderState, event: SessionItem, options: RenderOptions): Rendered {
  const rendered = renderEvent(before, event, options);
  const endsMessage = event.type === "turn_started" || (event.type === "tool_call_start" && event.parentToolCallId === undefined);
  if (!options.isInteractive || event.type === "text_delta" || (rendered.text === "" && !endsMessage)) return rendered;
  const held = agentText(before, "", options, true);
  const { text, state } = held.text === "" ? rendered : renderEvent(held.state, event, options);
  return { text: held.text + text, state: endsMessage ? { ...state, markdown: EMPTY_STREAM } : state };
}

/** Formats a piece of the agent's message. Pure. @param flushes whether other output follows, so that nothing may be held back */
export function agentText(state: RenderState, piece: string, { style, isInteractive, width }: RenderOptions, flushes = false): Rendered {
  if (!isInteractive) return flow(state, "text", harmless(piece), (text) => text);
  const { text, stream } = streamMarkdown(state.markdown, piece, style, flushes, width);
  return flow({ ...state, markdown: stream }, "text", text, () => text);
}

function renderEvent(before: RenderState, event: SessionItem, options: RenderOptions): Rendered {
  const { style, isTyped, cwd, isInteractive } = options;
  const state = remember(before, event);
  // A turn that was withdrawn from the queue has never run.
  if ((event.type === "turn_started" || event.type === "turn_stopped") && event.withdrawn) return { text: "", state };
  switch (event.type) {
    case "text_delta":
      return agentText(state, event.text, options);
    case "thinking.progress":
      return flow(state, "thought", harmless(event.text), (text) => style("dim", text));
    case "thinking.complete":
      return line(state, before.thoughtSeen ? "" : style("dim", harmless(event.text)));
    case "subagent.text": {
      const margin = subagentMargin(event.parentToolCallId, before.view.activeTurn, style);
      return flow(state, `subagent ${event.kind} ${event.parentToolCallId}`, harmless(event.text), (text, atLineStart) =>
        withMargin(text, atLineStart, margin, (part) => (event.kind === "thought" ? style("dim", part) : part)),
      );
    }
    case "terminal.stream":
      return output(state, event, printedPart(event, before.view.activeTurn), style);
    case "terminal.complete": {
      const end = unprintedEnd(event, before.view.activeTurn);
      const printed = end === null ? { text: "", state } : output(state, { ...event, stream: "stdout" }, end, style);
      const status = line(printed.state, formatEvent(event, before.view, style));
      return { ...status, text: printed.text + status.text };
    }
    case "settings.updated": {
      if (isInteractive && event.account?.signedIn && before.view.settings?.account === undefined) return { text: "", state };
      const [known, text] = [before.view.settings?.account, event.account].map((account) => account && accountText(account));
      return text === undefined || text === known ? { text: "", state } : line(state, style("dim", `  Agent: ${harmless(text)}`));
    }
    case "turn_started":
      if (event.startedBy === "agent") return line(state, style("dim", "The agent continues on its own."));
      if (event.writtenBy === "gateway") return line(state, style("dim", harmless(`Diminuendo, for ${event.userId}: ${event.text}`)));
      if (isTyped(event.clientTurnId)) return { text: "", state };
      return line(state, `${style("bold", `> ${harmless(event.text)}`)}${style("dim", `  ${harmless(event.userId)}`)}`);
    default: {
      const formatted = formatEvent(event, before.view, style, cwd, isInteractive);
      return formatted === "" ? { text: "", state } : line(state, wrapEvent(event, formatted, options.width));
    }
  }
}

/** Ends the current stream and prints complete lines. */
export function line(state: RenderState, text: string): Rendered {
  const end = state.atLineStart ? "" : "\n";
  return { text: text === "" ? end : `${end}${text}\n`, state: { ...state, flow: "none", atLineStart: true } };
}

function output(
  state: RenderState,
  { terminalId, stream }: Pick<TerminalStream, "terminalId" | "stream">,
  text: string,
  style: Style,
): Rendered {
  return flow(state, `terminal ${terminalId}`, harmless(text), (shown, atLineStart) =>
    withMargin(shown, atLineStart, style("dim", "    │ "), (part) => (stream === "stderr" ? style("yellow", part) : part)),
  );
}

function flow(
  state: RenderState,
  name: RenderState["flow"],
  text: string,
  print: (text: string, atLineStart: boolean) => string,
): Rendered {
  if (text === "") return { text, state };
  const breaks = state.flow !== name && !state.atLineStart;
  const printed = print(text, breaks || state.atLineStart);
  return { text: `${breaks ? "\n" : ""}${printed}`, state: { ...state, flow: name, atLineStart: text.endsWith("\n") } };
}

function withMargin(text: string, atLineStart: boolean, margin: string, print: (part: string) => string): string {
  return text
    .split("\n")
    .map((part, index) => (part === "" ? "" : `${index > 0 || atLineStart ? margin : ""}${print(part)}`))
    .join("\n");
}

function remember({ thoughtSeen, view, ...state }: RenderState, event: SessionItem): RenderState {
  const next = advance(view, [event]);
  return {
    ...state,
    thoughtSeen:
      event.type === "thinking.progress" || (thoughtSeen && event.type !== "thinking.start" && event.type !== "thinking.complete"),
    view: next.turns.length > 1 ? { ...next, turns: next.turns.slice(-1) } : next,
  };
}
