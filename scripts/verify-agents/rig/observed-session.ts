import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import type { QuestionRequested } from "../../../clients/typescript/src/index.ts";
import { choiceQuestions, readChoiceAnswer } from "../../../packages/conversation/schema-choices.ts";
import type { Exchange, ScriptedModel, Step } from "../model/scripted-model.ts";
import type { Subscription } from "../model/subscription.ts";
import type { ScriptedSession } from "./scripted-session.ts";
import type { Kind } from "./status-samples.ts";

const NOTES = "notes.txt";
/** Time in which the status has to follow an accepted prompt or permission, in ms. The gateway reports it after its reply. */
const REPORT_MS = 500;
export const QUESTION_OPTIONS = [
  { label: "Rename", description: "Breaks every saved cart." },
  { label: "Alias", description: "Keeps the old name working." },
];

interface Prompt {
  readonly text: string;
  readonly steps: readonly Step[];
}

/** A session whose agent's real work is known from the model's side and from its files, without asking the gateway. */
export class ObservedSession {
  readonly name: string;
  readonly id: string;
  readonly #session: ScriptedSession;
  readonly #model: ScriptedModel;
  readonly #account: Subscription;
  /** The prompts that the gateway has accepted. */
  readonly #prompts: Prompt[] = [];
  readonly #questions: QuestionRequested[] = [];
  readonly #answers: string[] = [];
  /** Names of the commands that run until they are released. */
  readonly #commands: string[] = [];
  #notes = 0;
  /** Times until which the status may still be that from before a prompt, or from before a permission. */
  #idleUntil = 0;
  #waitingUntil = 0;
  readonly #exchanges: Exchange[] = [];
  /** Number of the model's exchanges that were searched for those of this session. */
  #searched = 0;

  constructor(name: string, session: ScriptedSession, model: ScriptedModel, account: Subscription) {
    this.name = name;
    this.id = session.id;
    this.#session = session;
    this.#model = model;
    this.#account = account;
    session.joined.on("question_requested", (question) => this.#questions.push(question));
    session.joined.on("approval_resolved", () => {
      this.#waitingUntil = performance.now() + REPORT_MS;
    });
  }

  /** Starts or queues a turn. */
  async prompt(...steps: Step[]): Promise<void> {
    const text = `Do task ${this.#prompts.length + 1} of ${this.name}.`;
    await this.#session.begin(steps, { text });
    if (this.real[0] === "idle") this.#idleUntil = performance.now() + REPORT_MS;
    this.#prompts.push({ text, steps });
  }

  /** Returns a step that appends its number to a file. */
  note(): Step {
    return { run: `echo ${++this.#notes} >> ${NOTES}` };
  }

  /** Returns a step whose command runs until `release`. */
  held(name: string, inBackground: boolean): Step {
    this.#commands.push(name);
    return { run: `sh -c 'touch ${name}.began; until [ -e ${name}.released ]; do sleep 0.2; done; touch ${name}.ended'`, inBackground };
  }

  isRunning(name: string): boolean {
    return this.#session.has(`${name}.began`) && !this.#session.has(`${name}.ended`);
  }

  release(name: string): Promise<void> {
    return writeFile(this.#session.path(`${name}.released`), "");
  }

  question(): Step {
    return { ask: "How should the field change?", options: QUESTION_OPTIONS };
  }

  /** Whether the client has a question to answer, and the model has nothing to do until then. */
  get needsAnswer(): boolean {
    const last = this.#seen().at(-1);
    const next = this.#steps()[this.#taken().length];
    return this.#questions.length > this.#answers.length && last?.isOpen() === false && next !== undefined && !("say" in next);
  }

  async answer(): Promise<void> {
    const { requestId, fields } = this.#questions[this.#answers.length] ?? assert.fail(`${this.name} has no question.`);
    const text = `Take way ${this.#answers.length + 1} of ${this.name}`;
    const [question] = choiceQuestions(fields);
    const answers = (question && readChoiceAnswer(question, text)) ?? assert.fail("The question takes no text.");
    this.#answers.push(text);
    await this.#session.joined.answer(requestId, { answers });
  }

  /** The statuses that describe what the agent does now, the most fitting one first. */
  get real(): Kind[] {
    const kinds = this.#work();
    if (performance.now() < this.#idleUntil) kinds.push("idle");
    if (performance.now() < this.#waitingUntil || this.#mayNeedPermission()) kinds.push("waiting");
    return kinds;
  }

  /** Whether the model has just asked the agent or its sub-agent for a command. The client allows it at once. */
  #mayNeedPermission(): boolean {
    const delegated = this.#delegated();
    const byAgent = Map.groupBy(this.#seen(), ({ step }) => step !== undefined && delegated.includes(step));
    return byAgent.values().some((exchanges) => "run" in (exchanges.at(-1)?.step ?? {}));
  }

  #work(): Kind[] {
    const delegated = this.#delegated();
    const own = this.#seen().filter(({ step }) => step === undefined || !delegated.includes(step));
    const isAnswered = (step: Step) => this.#seen().some((exchange) => exchange.step === step && !exchange.isOpen());
    const ready: Kind = Date.now() < this.#account.resetsAt ? "paused" : "running";
    const last = own.at(-1);
    if (this.#steps().filter((step) => "ask" in step && isAnswered(step)).length > this.#answers.length) return ["waiting"];
    if (last !== undefined && last.step === undefined) return [ready];
    if (last?.step !== undefined && (last.isOpen() || !("say" in last.step))) return ["running"];
    if (this.#prompts.some(({ steps }) => !steps.some(isAnswered))) return [ready];
    // An agent may keep its turn open for a sub-agent.
    if (!delegated.every(isAnswered)) return ["running", "background"];
    if (this.#commands.some((name) => this.isRunning(name))) return ["background"];
    return this.#steps().every(isAnswered) ? ["idle"] : ["running"];
  }

  /** Asserts that the model has got each prompt and answer once, and that each step was carried out once and in order. */
  async assertDoneOnce(): Promise<void> {
    assert.deepEqual(this.#taken(), this.#steps(), `The model of ${this.name} was asked too often, too seldom or out of order.`);
    const delegated = this.#delegated();
    const body = this.#seen().findLast(({ step }) => step !== undefined && !delegated.includes(step))?.body ?? "";
    for (const text of [...this.#prompts.map(({ text }) => text), ...this.#answers]) {
      const count = body.split(text).length - 1;
      assert.equal(count, 1, `The model has got "${text}" ${count} times.`);
    }
    const notes = Array.from({ length: this.#notes }, (_, index) => `${index + 1}\n`).join("");
    assert.equal(await readFile(this.#session.path(NOTES), "utf8"), notes, `The commands of ${this.name} have not run once each.`);
  }

  #steps(): Step[] {
    return this.#prompts.flatMap(({ steps }) => steps);
  }

  #delegated(): Step[] {
    return this.#steps().flatMap((step) => ("subagent" in step ? step.subagent : []));
  }

  /** Returns the steps that the model has given to the agent itself. */
  #taken(): Step[] {
    const delegated = this.#delegated();
    return this.#seen().flatMap(({ step }) => (step === undefined || delegated.includes(step) ? [] : step));
  }

  /** Returns the exchanges of this session. Agents name the workspace in each request, and its path has the session's ID. */
  #seen(): readonly Exchange[] {
    const { exchanges } = this.#model;
    this.#exchanges.push(...exchanges.slice(this.#searched).filter(({ body }) => body.includes(this.id)));
    this.#searched = exchanges.length;
    return this.#exchanges;
  }
}
