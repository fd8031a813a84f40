import type { DurableEvent, TurnComplete, TurnError } from "../../../../generated/gateway/types.ts";
import { paragraphBreak } from "../../../../generated/runtime/paragraph-break.ts";
import { BY_GATEWAY } from "../../../core/storage/journal-entry.ts";
import type { Post, RequestPost } from "./post.ts";
import { requestPost } from "./request-post.ts";

/** Progress of the conversation, for services that show a state. `ready`: people can review the result. */
export type Progress = "idle" | "working" | "waiting" | "paused" | "done" | "failed" | "ready";

/** A turn with which the agent has completed its work. */
export type FinishedTurn = Pick<TurnComplete, "turnId" | "finalText">;

interface OpenTurn {
  readonly turnId: string;
  /** Number of the part of the answer that grows. */
  part: number;
  /** Whether a tool was called since the last text. */
  isAfterTool: boolean;
  /** IDs of the calls of sub-agents, which may come in the middle of a sentence. */
  readonly subagentCalls: Set<string>;
}

const NO_ANSWER = "The agent finished without writing an answer.";
const STOP_NOTES: Readonly<Record<string, string>> = {
  max_tokens: "The answer is incomplete: the agent reached its token limit.",
  max_turn_requests: "The agent stopped: it reached its limit of requests in one turn.",
  refusal: "The agent refused to continue.",
};

/**
 * The posts that a thread has to show for the log of a session. A post that changes is replaced by another object under the same key, so that
 * comparing objects shows what has changed. The same events always lead to the same posts and keys.
 */
export class ThreadPosts {
  readonly #isFromThread: (clientTurnId: string | undefined) => boolean;
  readonly #posts = new Map<string, Post>();
  readonly #requests = new Map<string, string>();
  #turn: OpenTurn | null = null;
  #progress: Progress = "idle";
  #finished: FinishedTurn | null = null;
  #userId: string | null = null;
  /** ID of the turn that will continue the work after a pause. */
  #continuation: string | undefined;

  /** @param isFromThread whether the prompt with this ID was written in the thread, which therefore shows it already */
  constructor(isFromThread: (clientTurnId: string | undefined) => boolean) {
    this.#isFromThread = isFromThread;
  }

  /** The posts by key, in the order in which they appear. */
  get posts(): ReadonlyMap<string, Post> {
    return this.#posts;
  }

  get progress(): Progress {
    return this.#progress;
  }

  /** Whether no turn is open. */
  get isSettled(): boolean {
    return this.#turn === null;
  }

  /** The last turn; null if it runs, has failed, was stopped, or has left work in the background. */
  get finished(): FinishedTurn | null {
    return this.#finished;
  }

  /** Member who has sent the last prompt; null if the events had none. */
  get userId(): string | null {
    return this.#userId;
  }

  /** Adds a post that stands for no event. */
  add(key: string, post: Post): void {
    this.#posts.set(key, post);
  }

  /** Sets the progress to `ready`, unless the work continues. */
  markReady(): void {
    if (["idle", "done", "failed"].includes(this.#progress)) this.#progress = "ready";
  }

  /** Drops all posts. Call it when they are delivered and no turn is open. */
  clear(): void {
    this.#posts.clear();
    this.#requests.clear();
  }

  apply(event: DurableEvent): void {
    switch (event.type) {
      case "turn_started": {
        if (event.withdrawn === true) return;
        const { turnId, text, userId, startedBy, writtenBy, clientTurnId } = event;
        this.#turn = { turnId, part: 0, isAfterTool: false, subagentCalls: new Set() };
        this.#progress = "working";
        this.#finished = null;
        if (userId !== BY_GATEWAY.actor) this.#userId = userId;
        if (turnId === this.#continuation) this.#continuation = undefined;
        if (startedBy !== "agent" && !this.#isFromThread(clientTurnId))
          this.#posts.set(`${turnId}/prompt`, { kind: "prompt", userId, text, ...(writtenBy && { writtenBy }) });
        if (startedBy !== "agent") this.#setAnswer(this.#turn, "", null);
        return;
      }
      case "text_delta":
        if (this.#turn !== null) this.#addText(this.#turn, event.text);
        return;
      case "tool_call_start":
      case "tool_call":
        if (this.#turn === null) return;
        if ("parentToolCallId" in event) this.#turn.subagentCalls.add(event.toolCallId);
        this.#turn.isAfterTool ||= !this.#turn.subagentCalls.has(event.toolCallId);
        this.#showActivity(this.#turn, ("title" in event ? event.title : undefined) ?? event.toolName);
        return;
      case "question_requested":
      case "permission_requested":
        this.#ask(event.requestId, requestPost(event));
        return;
      case "question_answered": {
        const { requestId, userId, dismissed, answers } = event;
        this.#resolve(requestId, userId, dismissed ? "Dismissed" : answerText(answers), answers?.["optionId"]);
        return;
      }
      case "approval_resolved":
        this.#resolve(event.requestId, event.userId, event.approved ? "Allowed" : "Rejected", event.optionId);
        return;
      case "turn_complete": {
        const { turnId, stopReason, emptyReason, background } = event;
        if (emptyReason !== undefined) this.#end(turnId, emptyReason, "failed");
        else this.#end(turnId, STOP_NOTES[stopReason] ?? null, stopReason !== "end_turn" ? "failed" : background ? "working" : "done");
        if (this.#progress === "done") this.#finished = event;
        return;
      }
      case "turn_stopped":
        if (event.withdrawn !== true) this.#end(event.turnId, "Stopped.", "done");
        else if (event.turnId === this.#continuation) this.#giveUp(event.turnId);
        return;
      case "turn_error":
        this.#continuation = event.pause?.turnId ?? this.#continuation;
        this.#end(event.turnId, errorNote(event), "failed");
        return;
    }
  }

  #giveUp(turnId: string): void {
    this.#posts.set(`${turnId}/note`, { kind: "note", text: "The paused work will not be continued." });
    this.#continuation = undefined;
    this.#progress = "idle";
  }

  #textOf({ turnId, part }: OpenTurn): string {
    const post = this.#posts.get(`${turnId}/${part}`);
    return post?.kind === "answer" ? post.markdown : "";
  }

  #setAnswer({ turnId, part }: OpenTurn, markdown: string, activity: string | null, isComplete = false): void {
    this.#retire(`${turnId}/${part - 1}`);
    this.#posts.set(`${turnId}/${part}`, { kind: "answer", markdown, activity, isComplete, runningTurn: turnId });
  }

  /** Makes a part of an answer no longer stand for the running turn. */
  #retire(key: string): void {
    const post = this.#posts.get(key);
    if (post?.kind !== "answer") return;
    const { runningTurn, ...retired } = post;
    if (runningTurn !== undefined) this.#posts.set(key, retired);
  }

  #addText(turn: OpenTurn, text: string): void {
    const before = this.#textOf(turn);
    this.#setAnswer(turn, before + (turn.isAfterTool ? paragraphBreak(before, text) : "") + text, null);
    if (text !== "") turn.isAfterTool = false;
  }

  #showActivity(turn: OpenTurn, activity: string): void {
    if (this.#posts.has(`${turn.turnId}/${turn.part}`)) this.#setAnswer(turn, this.#textOf(turn), activity);
  }

  /** Adds a request. Text that follows goes below it. An answer without text stays the place of the text to come. */
  #ask(requestId: string, post: RequestPost): void {
    const turn = this.#turn;
    if (turn === null) return;
    const text = this.#textOf(turn);
    if (text.trim() !== "") {
      this.#setAnswer(turn, text, null, true);
      turn.part++;
    }
    const key = `${turn.turnId}/request/${this.#requests.size}`;
    this.#requests.set(requestId, key);
    this.#posts.set(key, post);
    this.#progress = "waiting";
  }

  #resolve(requestId: string, userId: string, text: string, optionId: unknown): void {
    const key = this.#requests.get(requestId) ?? "";
    const post = this.#posts.get(key);
    if (post?.kind !== "request") return;
    const chosen = post.choices.find(({ answer }) => optionId !== undefined && answer.optionId === optionId);
    this.#posts.set(key, { ...post, outcome: { userId, text: chosen?.label ?? text } });
    const isWaiting = [...this.#posts.values()].some((other) => other.kind === "request" && other.outcome === null);
    if (!isWaiting && this.#turn !== null) this.#progress = "working";
  }

  #end(turnId: string, note: string | null, progress: Progress): void {
    const turn = this.#turn;
    if (turn?.turnId !== turnId) return;
    const text = this.#textOf(turn);
    const isShown = this.#posts.has(`${turnId}/${turn.part}`);
    // A note takes the place of an answer without text.
    if (text.trim() !== "") this.#setAnswer(turn, text, null, true);
    else if (isShown) this.#posts.set(`${turnId}/${turn.part}`, { kind: "note", text: note ?? NO_ANSWER });
    if (note !== null && (text.trim() !== "" || !isShown)) this.#posts.set(`${turnId}/note`, { kind: "note", text: note });
    for (const part of [turn.part - 1, turn.part]) this.#retire(`${turnId}/${part}`);
    this.#turn = null;
    this.#progress = this.#continuation === undefined ? progress : "paused";
  }
}

function answerText(answers: Readonly<Record<string, unknown>> | undefined): string {
  return Object.values(answers ?? {})
    .flat()
    .map((value) => (typeof value === "string" ? value : JSON.stringify(value)))
    .join(", ");
}

function errorNote({ message, pause }: TurnError): string {
  if (pause?.turnId === undefined) return `The turn failed: ${message}`;
  if (pause.resumesAt === undefined) return `The session is paused: ${message} Send a message to try again.`;
  return `The session is paused: ${message} The work continues at ${pause.resumesAt.slice(0, 16).replace("T", " ")} UTC.`;
}
