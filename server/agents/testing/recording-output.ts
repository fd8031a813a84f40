import { randomUUID } from "node:crypto";
import type { AgentEvent, AgentPermission, AgentQuestion, TurnOutput } from "../runtime/agent-runtime.ts";
import type { RequestAnswer } from "../runtime/turn-outcome.ts";

/** Output of an agent, in order. Consecutive chunks of text are one entry. */
export type Recorded =
  | { readonly type: "text"; text: string }
  | { readonly type: "thought"; text: string }
  | ({ readonly type: "question" } & AgentQuestion)
  | ({ readonly type: "permission" } & AgentPermission)
  | { readonly type: "wrote"; readonly path: string }
  | AgentEvent;

interface Waiter {
  matches: () => boolean;
  resolve: () => void;
}

/** Turn output that records everything and answers questions as set by the test. */
export class RecordingOutput implements TurnOutput {
  readonly turnId = randomUUID();
  readonly recorded: Recorded[] = [];
  /** Length of the text so far. */
  said = 0;
  /** Answers in the order of the questions. Without an answer, a question stays open until it is withdrawn. */
  answers: RequestAnswer[] = [];
  /** Promise returned by `ready`. */
  gate: Promise<void> = Promise.resolve();
  #waiters: Waiter[] = [];

  /** The agent's complete answer. */
  get saidText(): string {
    return this.recorded.flatMap((entry) => (entry.type === "text" ? [entry.text] : [])).join("");
  }

  /** Returns the entries of a type. */
  of<Type extends Recorded["type"]>(type: Type): Extract<Recorded, { type: Type }>[] {
    return this.recorded.filter((entry): entry is Extract<Recorded, { type: Type }> => entry.type === type);
  }

  /** Resolves when the condition is true. Checked after each new entry. */
  async until(matches: () => boolean): Promise<void> {
    if (matches()) return;
    await new Promise<void>((resolve) => this.#waiters.push({ matches, resolve }));
  }

  text(text: string): void {
    this.#stream("text", text);
  }

  thought(text: string): void {
    this.#stream("thought", text);
  }

  emit(event: AgentEvent): void {
    this.#record(event);
  }

  ask(question: AgentQuestion, withdrawn?: AbortSignal): Promise<RequestAnswer> {
    this.#record({ type: "question", ...question });
    return this.#answer(withdrawn);
  }

  requestPermission(permission: AgentPermission, withdrawn?: AbortSignal): Promise<RequestAnswer> {
    this.#record({ type: "permission", ...permission });
    return this.#answer(withdrawn);
  }

  async wroteFile(path: string): Promise<void> {
    this.#record({ type: "wrote", path });
  }

  ready(): Promise<void> {
    return this.gate;
  }

  #answer(withdrawn: AbortSignal | undefined): Promise<RequestAnswer> {
    const answer = this.answers.shift();
    if (answer !== undefined) return Promise.resolve(answer);
    return new Promise((resolve) => withdrawn?.addEventListener("abort", () => resolve({ dismissed: true })));
  }

  #stream(type: "text" | "thought", text: string): void {
    if (text === "") return;
    if (type === "text") this.said += text.length;
    const last = this.recorded.at(-1);
    if (last?.type === type) last.text += text;
    else this.recorded.push({ type, text });
    this.#notify();
  }

  #record(entry: Recorded): void {
    this.recorded.push(entry);
    this.#notify();
  }

  #notify(): void {
    const due = this.#waiters.filter(({ matches }) => matches());
    this.#waiters = this.#waiters.filter((waiter) => !due.includes(waiter));
    for (const { resolve } of due) resolve();
  }
}
