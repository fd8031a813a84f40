import {
  type Answer,
  ConnectionLostError,
  type DiminuendoClient,
  GatewayError,
  type JoinedSession,
  type RewindPreview,
  type SessionItem,
  type SessionPause,
  type StateChange,
  type Steered,
} from "#sdk";
import { advance, EMPTY_VIEW, failureOf, untakenGuidanceOf } from "#sdk/view";
import { wrapLines } from "../../../packages/strings/wrap-text.ts";
import { pauseText } from "../../shared/pause-text.ts";
import { backgroundText } from "../../shared/turn-text.ts";
import { isYes } from "../confirmation.ts";
import { errorText } from "../failure.ts";
import { formatEvent, retryLine } from "../format/format-event.ts";
import { formatFileContent, formatFiles, formatHistory, formatSessions } from "../format/listings.ts";
import { formatMarkdown } from "../format/markdown.ts";
import { type Question, questionOf } from "../format/question.ts";
import { lastTurnOf, rewindPreview } from "../format/rewind-preview.ts";
import type { ActivityReader } from "../format/session-status.ts";
import { shortId } from "../session-reference.ts";
import { harmless, oneLine, type Style } from "../style.ts";
import { HELP, type InputLine, readLine } from "./input-line.ts";
import { agentText, INITIAL_STATE, type Rendered, type RenderOptions, type RenderState, render, line as wholeLines } from "./render.ts";

const HISTORY_LENGTH = 20;
const HELP_LENGTH = 60;

/** The terminal as used by a conversation. */
export interface Screen {
  readonly interactive: boolean;
  readonly width?: number | undefined;
  print(text: string): void;
  ask(label: string | null): void;
  /** Adds text to the line that is being typed. */
  restore(text: string): void;
}

/**
 * A conversation between the user and a session. It processes typed lines one at a time: as the answer to an open question, as a
 * command, or as the next turn. If the input is not interactive, a line waits until the previous turn has ended, except for
 * commands that control the running turn.
 */
export class Conversation {
  /** Resolves when the conversation is over; with false if the last turn failed. */
  readonly over: Promise<boolean>;
  readonly #client: DiminuendoClient;
  readonly #session: JoinedSession;
  readonly #screen: Screen;
  readonly #style: Style;
  readonly #previewRewind: (turnId: string) => Promise<RewindPreview>;
  readonly #readActivity: () => Promise<ActivityReader>;
  readonly #resolve: (succeeded: boolean) => void;
  readonly #lines: string[] = [];
  readonly #typed = new Set<string>();
  /** Guidance that was typed here since the last stop. */
  readonly #guidance = new Set<string>();
  /** The open question, whose first steps may have been answered. */
  #asked: Question | null = null;
  /** IDs of the requests that were answered here. The gateway may not have confirmed the answers yet. */
  readonly #answered = new Set<string>();
  /** The turn whose rewind the next line confirms or declines. */
  #rewinding: string | null = null;
  #renderState: RenderState = INITIAL_STATE;
  /** `seq` of the last printed event. The promise resolves with each one. */
  #shownSeq = 0;
  #shown = Promise.withResolvers<void>();
  /** Number of commands in progress that the next line waits for. Without an interactive terminal they include turns. */
  #activeTasks = 0;
  /** Whether the input has ended. */
  #ended = false;
  #isOver = false;
  #interrupted = false;
  #succeeded = true;
  #isLost = false;
  /** Whether a script's turn has left work in the background, for which the end of its input waits. */
  #awaitsBackground = false;

  constructor(
    client: DiminuendoClient,
    session: JoinedSession,
    screen: Screen,
    style: Style,
    previewRewind: (turnId: string) => Promise<RewindPreview>,
    readActivity: () => Promise<ActivityReader>,
  ) {
    this.#previewRewind = previewRewind;
    this.#readActivity = readActivity;
    this.#client = client;
    this.#session = session;
    this.#screen = screen;
    this.#style = style;
    const { promise, resolve } = Promise.withResolvers<boolean>();
    this.over = promise;
    this.#resolve = resolve;
  }

  /**
   * Starts the conversation with the session's current state.
   *
   * @param options.isJoined whether the session existed before: its history is shown first, unless a turn is running
   */
  start({ isJoined = false } = {}): void {
    const { activeTurn, pendingRequests } = this.#session.snapshot;
    if (isJoined && activeTurn === null) this.#execute({ kind: "history" });
    this.#renderState = { ...this.#renderState, view: advance(EMPTY_VIEW, [this.#session.snapshot]) };
    if (activeTurn !== null) {
      this.#printOpenPlan();
      this.#printLine(this.#style("dim", "A turn is running. Its output so far:"));
      this.#print(agentText(this.#renderState, activeTurn.separatedText ?? activeTurn.text, this.#renderOptions));
      if (activeTurn.retry !== undefined) this.#printLine(retryLine(activeTurn.retry, Date.now(), this.#style));
    }
    for (const request of pendingRequests) this.#show(request);
    this.#client.on("state", (change) => this.#connectionChanged(change));
    void this.#listen();
    this.#processLines();
  }

  /** A line was typed. */
  line(text: string): void {
    this.#interrupted = false;
    this.#lines.push(text);
    this.#processLines();
  }

  /** The input has ended. */
  end(): void {
    this.#ended = true;
    this.#processLines();
  }

  /** Handles Ctrl-C: stops the running turn. A second one in a row ends the conversation. */
  interrupt(): void {
    if (this.#interrupted) {
      this.#finish();
      return;
    }
    this.#interrupted = true;
    this.#printLine(
      this.#style("dim", !this.#isRunning ? "Press Ctrl-C again to exit." : "Stopping the turn. Press Ctrl-C again to exit."),
    );
    if (this.#isRunning) void this.#attempt(() => this.#session.stop());
    this.#prompt();
  }

  async #listen(): Promise<void> {
    try {
      for await (const event of this.#session.events()) this.#show(event);
      this.#printLine(this.#style("yellow", "The session was deleted."));
    } catch (error) {
      this.#printLine(this.#style("red", `Lost the session: ${errorText(error)}`));
      this.#succeeded = false;
    }
    this.#finish();
  }

  #show(event: SessionItem): void {
    if (this.#isOver || event.type === "queue") return;
    const { text, state } = render(this.#renderState, event, this.#renderOptions);
    const isEnd = event.type === "turn_complete" || event.type === "turn_error" || event.type === "turn_stopped";
    if (isEnd && !("withdrawn" in event) && !this.#screen.interactive && this.#typed.size > 0) {
      if (this.#awaitsBackground) this.#succeeded = failureOf(event) === null;
      this.#awaitsBackground = "background" in event;
    }
    const running = this.#renderState.view.activeTurn;
    this.#renderState = state;
    if (this.#isRunning && this.#question === null) this.#screen.ask(null);
    this.#screen.print(text);
    if (event.type === "turn_stopped" && event.userId !== undefined)
      this.#returnGuidance(untakenGuidanceOf({ items: running?.items ?? [], end: event }));
    if ("seq" in event) this.#shownSeq = event.seq;
    this.#shown.resolve();
    this.#shown = Promise.withResolvers();
    this.#processLines();
  }

  /** Returns guidance that the agent has not taken to the input line, if it was typed here. */
  #returnGuidance(untaken: readonly Steered[]): void {
    const text = untaken.flatMap(({ content }) => (this.#guidance.has(content) ? [content] : [])).join("\n\n");
    this.#guidance.clear();
    if (text === "") return;
    this.#printLine(this.#style("yellow", `The agent has not read your guidance${this.#screen.interactive ? "." : `: ${harmless(text)}`}`));
    this.#screen.restore(text);
  }

  get #renderOptions(): RenderOptions {
    return {
      style: this.#style,
      isInteractive: this.#screen.interactive,
      width: this.#screen.width,
      cwd: this.#session.snapshot.session.cwd,
      isTyped: (clientTurnId) => this.#screen.interactive && clientTurnId !== undefined && this.#typed.has(clientTurnId),
    };
  }

  /** Whether a turn is running, which another client may have started. */
  get #isRunning(): boolean {
    return this.#renderState.view.activeTurn !== null;
  }

  /** The oldest question that waits for an answer. */
  get #question(): Question | null {
    const request = this.#renderState.view.requests.find(({ requestId }) => !this.#answered.has(requestId));
    if (request === undefined) return null;
    if (this.#asked?.requestId !== request.requestId) this.#asked = questionOf(request);
    return this.#asked;
  }

  /** Processes as many typed lines as possible. */
  #processLines(): void {
    for (let [line] = this.#lines; line !== undefined; [line] = this.#lines) {
      const question = this.#question;
      // An agent that asks has started, and has reported any commands.
      const offered = this.#renderState.view.commands ?? (question === null ? null : []);
      const meaning = readLine(line, this.#screen.interactive ? offered : []);
      if (question === null && this.#rewinding !== null) {
        this.#lines.shift();
        this.#answerRewind(this.#rewinding, line);
      } else if (question !== null && isAnswer(question, meaning, line)) {
        this.#lines.shift();
        // Text that starts with two slashes is sent with one.
        this.#answer(question, meaning.kind === "say" ? meaning.text : line);
      } else if (question !== null || this.#canExecute(meaning)) {
        this.#lines.shift();
        this.#execute(meaning);
      } else {
        break;
      }
    }
    if (this.#ended && this.#lines.length === 0) this.#close();
    this.#prompt();
  }

  #canExecute({ kind }: InputLine): boolean {
    const concernsTurn = kind === "stop" || kind === "steer";
    return this.#screen.interactive || !this.#busy || (concernsTurn && this.#isRunning);
  }

  get #busy(): boolean {
    return this.#activeTasks > 0;
  }

  /** The input has ended: dismisses open requests, and ends the conversation when idle. */
  #close(): void {
    const question = this.#question;
    if (question !== null) this.#reply(question, { dismissed: true });
    else if (!this.#busy && !this.#awaitsBackground) this.#finish();
  }

  #prompt(): void {
    const question = this.#question;
    if (question !== null) this.#screen.ask(question.label);
    else if (this.#rewinding !== null) this.#screen.ask("Rewind? [y/N] ");
    else this.#screen.ask(!this.#isRunning && !this.#busy ? "> " : null);
  }

  #answer(question: Question, line: string): void {
    const taken = question.submit(line);
    switch (taken.kind) {
      case "invalid":
        this.#printLine(this.#style("yellow", harmless(taken.problem)));
        break;
      case "next":
        this.#asked = taken.question;
        break;
      case "answer":
        this.#reply(question, taken.answer);
        break;
    }
  }

  #reply(question: Question, answer: Answer): void {
    this.#answered.add(question.requestId);
    void this.#attempt(() => this.#sendAnswer(question.requestId, answer));
  }

  /** Repeats an answer if the connection is lost. This is safe, as only the first answer to a request counts. */
  async #sendAnswer(requestId: string, answer: Answer): Promise<void> {
    for (let isFirst = true; ; isFirst = false) {
      try {
        await this.#session.answer(requestId, answer);
        return;
      } catch (error) {
        if (!isFirst && error instanceof GatewayError && error.code === "QUESTION_NOT_FOUND") return;
        if (!(error instanceof ConnectionLostError)) throw error;
      }
    }
  }

  #execute(meaning: InputLine): void {
    const sessionId = this.#session.id;
    switch (meaning.kind) {
      case "nothing":
        break;
      case "wrong":
        this.#printLine(this.#style("yellow", meaning.problem));
        break;
      case "help":
        this.#printLine(wrapLines(HELP, this.#screen.width));
        for (const { name, description } of (this.#screen.interactive && this.#renderState.view.commands) || [])
          this.#printLine(
            `/${oneLine(name, HELP_LENGTH).padEnd(14)} ${this.#style("dim", oneLine(description, Math.max(10, (this.#screen.width || 80) - Math.max(14, name.length) - 2)))}`,
          );
        break;
      case "quit":
        this.#finish();
        break;
      case "say":
      case "agentCommand":
        this.#runTask(() => this.#runTurn(meaning.text));
        break;
      case "stop":
        this.#control(() => this.#session.stop());
        break;
      case "steer":
        this.#guidance.add(meaning.content);
        this.#control(() => this.#session.steer(meaning.content));
        break;
      case "history":
        this.#runTask(() => this.#showHistory());
        break;
      case "rewind":
        this.#runTask(async () => {
          const turnId = await lastTurnOf(this.#client, sessionId);
          this.#printLine(rewindPreview(await this.#previewRewind(turnId), this.#style));
          this.#rewinding = turnId;
        });
        break;
      case "clear":
        this.#runTask(() => this.#client.startConversation({ sessionId, ...(meaning.summary === "" ? {} : { summary: meaning.summary }) }));
        break;
      case "files":
        this.#runTask(async () =>
          this.#printLine(formatFiles((await this.#client.listFiles({ sessionId, path: meaning.path })).entries, this.#style)),
        );
        break;
      case "read":
        this.#runTask(async () =>
          this.#printLine(formatFileContent(await this.#client.readFile({ sessionId, path: meaning.path }), this.#style)),
        );
        break;
      case "sessions":
        this.#runTask(async () => {
          const [{ sessions }, activityOf] = await Promise.all([this.#client.listSessions(), this.#readActivity()]);
          this.#printLine(formatSessions(sessions.map(activityOf), sessionId, this.#style));
        });
        break;
    }
  }

  #answerRewind(turnId: string, line: string): void {
    this.#rewinding = null;
    if (isYes(line)) this.#runTask(() => this.#client.rewindSession({ sessionId: this.#session.id, turnId, confirm: true }));
    else this.#printLine(this.#style("dim", "Nothing was rewound."));
  }

  /** Prints the agent's plan, unless all of its steps are completed. */
  #printOpenPlan(): void {
    const { view } = this.#renderState;
    if (view.plan?.entries.some(({ status }) => status !== "completed")) this.#printLine(formatEvent(view.plan, view, this.#style));
  }

  /** Prints the latest messages, and the work that has not ended. */
  async #showHistory(): Promise<void> {
    const { session } = this.#session.snapshot;
    const [{ messages }, activityOf] = await Promise.all([
      this.#client.getHistory({ sessionId: session.id, limit: HISTORY_LENGTH }),
      this.#readActivity(),
    ]);
    const formatText = this.#screen.interactive ? (text: string) => formatMarkdown(text, this.#style, this.#screen.width) : harmless;
    this.#printLine(formatHistory(messages, this.#style, session.cwd, formatText));
    this.#printOpenPlan();
    const { pause, background } = activityOf(session);
    if (background !== undefined) this.#printLine(this.#style("cyan", harmless(backgroundText(background))));
    if (pause !== undefined) this.#printPause(pause);
  }

  #printPause(pause: SessionPause): void {
    const advice = `To continue now, or with another agent: diminuendo sessions resume ${shortId(this.#session.id)} [--agent TYPE]`;
    this.#printLine(`${this.#style("yellow", harmless(pauseText(pause)))}\n${this.#style("dim", advice)}`);
  }

  async #runTurn(text: string): Promise<void> {
    const clientTurnId = crypto.randomUUID();
    this.#typed.add(clientTurnId);
    // A script must not hang for hours.
    const whenLimited = this.#screen.interactive ? "wait" : "fail";
    const turn = await this.#session.runTurn(text, { clientTurnId, whenBusy: "queue", whenLimited });
    if (turn.ack.pause) this.#printPause(turn.ack.pause);
    if (turn.ack.queued) this.#printLine(this.#style("dim", `Queued at position ${turn.ack.position ?? "?"}.`));
    if (this.#screen.interactive) {
      if (!turn.ack.queued) await turn[Symbol.asyncIterator]().next();
      return;
    }
    const end = await turn.ended;
    while (this.#shownSeq < end.seq) await this.#shown.promise;
    this.#succeeded = failureOf(end) === null;
  }

  /** Controls the running turn. This must not wait for other work, which may be the turn itself. */
  #control(work: () => Promise<unknown>): void {
    if (this.#busy) void this.#attempt(work);
    else this.#runTask(work);
  }

  /** Runs a task that the next line waits for. */
  #runTask(work: () => Promise<unknown>): void {
    this.#activeTasks += 1;
    void this.#attempt(work).then(() => {
      this.#activeTasks -= 1;
      this.#processLines();
    });
  }

  /** Runs a task and prints its error, if any. */
  async #attempt(work: () => Promise<unknown>): Promise<void> {
    try {
      await work();
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      this.#printLine(this.#style("red", errorText(error)));
      this.#succeeded = false;
    }
  }

  #connectionChanged({ state, error }: StateChange): void {
    if (state === "waiting" && !this.#isLost) {
      this.#isLost = true;
      this.#printLine(this.#style("yellow", `Connection lost. Reconnecting … (${error?.message ?? ""})`));
    } else if (state === "open" && this.#isLost) {
      this.#isLost = false;
      this.#printLine(this.#style("green", "Reconnected."));
    }
  }

  #finish(): void {
    this.#isOver = true;
    this.#resolve(this.#succeeded);
  }

  /** Prints a message of the client itself. */
  #printLine(text: string): void {
    if (this.#isOver) return;
    this.#print(agentText(this.#renderState, "", this.#renderOptions, true));
    this.#print(wholeLines(this.#renderState, text));
  }

  #print({ text, state }: Rendered): void {
    this.#renderState = state;
    this.#screen.print(text);
  }
}

/** Whether a line answers an open question. Commands do not, except for a word that also names an option. */
function isAnswer(question: Question, { kind }: InputLine, line: string): boolean {
  return kind === "say" || kind === "nothing" || (kind === "quit" && question.isOption(line));
}
