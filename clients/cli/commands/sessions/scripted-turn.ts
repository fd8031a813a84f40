import {
  type Answer,
  type DiminuendoClient,
  GatewayError,
  type JoinedSession,
  type PermissionRequested,
  type TurnEnd,
  type TurnOptions,
} from "#sdk";
import { isEnd } from "#sdk/gateway/turn";
import {
  advance,
  changeOf,
  EMPTY_VIEW,
  failureOf,
  paragraphBreak,
  type RequestItem,
  type SessionView,
  separatesText,
  textOf,
} from "#sdk/view";
import { UNSTORED_WARNING } from "../../../../packages/conversation/unstored-warnings.ts";
import { pauseText } from "../../../shared/pause-text.ts";
import { failureText, lossText } from "../../../shared/turn-text.ts";
import { EXIT, type ExitCode } from "../../exit-codes.ts";
import { errorText } from "../../failure.ts";
import { formatEvent, wrapEvent } from "../../format/format-event.ts";
import { endAfter, printable, printJson, styleOf } from "../../output.ts";
import { harmless, oneLine } from "../../style.ts";
import { awaited, eventsOfWork, totalUsage } from "./work-events.ts";

/** Signals that stop the turn and then end the process. */
const SIGNALS = ["SIGINT", "SIGTERM"] as const;
/** Time in which a stopped turn has to end, in ms. */
const STOP_TIMEOUT_MS = 5000;
const TITLE_LENGTH = 200;
/** Characters of a failed command's output that a script's log gets. */
const OUTPUT_LENGTH = 2000;
/** Events that are reported without a terminal, too. */
const IMPORTANT: readonly string[] = ["agent.retrying", "mcp_server.failed", "sandbox.limit_exceeded"];
/** Codes of the notices that are reported without a terminal, too. */
const IMPORTANT_NOTICES: readonly unknown[] = ["HOST_NOT_PERMITTED", "NOT_IN_SANDBOX", "LEFT_OUT"];

const TURN_OUTCOMES = { turn_complete: "complete", turn_stopped: "stopped", turn_error: "failed" } as const;

interface RunOptions {
  readonly isJson: boolean;
  /** Whether permissions are granted. */
  readonly approves: boolean;
  /** Whether to wait for the reset of a usage limit. */
  readonly waits: boolean;
}

/** A turn that the gateway has accepted. */
interface OpenTurn {
  readonly turnId: string;
  /** Whether it did not start at once. */
  readonly isQueued: boolean;
}

/** A turn that nobody watches: the options answer its requests. */
export class ScriptedTurn {
  readonly #client: DiminuendoClient;
  readonly #session: JoinedSession;
  readonly #options: RunOptions;
  readonly #style = styleOf(process.stderr);
  #view: SessionView = EMPTY_VIEW;
  /** Last two characters of the printed answer. */
  #printedEnd = "";
  /** Whether the next text starts a paragraph. */
  #isApart = false;
  /** Ends the process after the turn, if something has stopped it. */
  #exit: (() => void) | null = null;
  /** The turn, once the gateway has accepted it. */
  #turn: OpenTurn | null = null;
  #hasUnstoredFiles = false;

  constructor(client: DiminuendoClient, session: JoinedSession, options: RunOptions) {
    this.#client = client;
    this.#session = session;
    this.#options = options;
  }

  async play(prompt: string, options: TurnOptions): Promise<ExitCode> {
    for (const signal of SIGNALS) process.on(signal, () => this.#stop(() => endBy(signal)));
    process.stdout.removeAllListeners("error").on("error", (error) => {
      if (this.#exit === null) this.#stop(() => endAfter(error));
    });
    this.#followProcesses();
    this.#followFiles();
    const events = this.#session.events();
    const turn = await this.#session.runTurn(prompt, { ...options, whenBusy: "queue", whenLimited: this.#options.waits ? "wait" : "fail" });
    this.#follow({ turnId: turn.id, isQueued: turn.ack.queued === true });
    if (turn.ack.pause) process.stderr.write(`${harmless(pauseText(turn.ack.pause))}\n`);
    let last: TurnEnd | undefined;
    let hasLackedWorker = false;
    for await (const event of eventsOfWork(turn, events, this.#options.waits)) {
      if (isEnd(event)) last = event;
      const next = isEnd(event) ? awaited(event, this.#options.waits) : null;
      if (next?.after === "limit") {
        this.#endLine();
        this.#follow({ turnId: next.turnId, isQueued: true });
      }
      const before = this.#view;
      this.#view = advance(this.#view, [event]);
      if (event.type === "text_delta") {
        this.#write(event.text);
        continue;
      }
      this.#isApart ||= event.type === "turn_complete" || separatesText(this.#view.activeTurn?.items.at(-1));
      if (event.type === "permission_requested") this.#answer(event.requestId, this.#decide(event));
      else if (event.type === "question_requested") this.#answer(event.requestId, { dismissed: true });
      // A script's log has to explain a delay of minutes, missing tools, killed programs and rejected hosts, too.
      const lacksWorker: boolean = event.type === "agent.starting" && event.workerLabels !== undefined && !hasLackedWorker;
      hasLackedWorker ||= lacksWorker;
      const isImportant =
        lacksWorker ||
        IMPORTANT.includes(event.type) ||
        (event.type === "agent.notice" && IMPORTANT_NOTICES.includes(event.code)) ||
        next !== null;
      if (isImportant && !process.stderr.isTTY) process.stderr.write(`${formatEvent(event, before, this.#style)}\n`);
      else if (event.type !== "turn_started") {
        const lines = formatEvent(event, before, this.#style, this.#session.snapshot.session.cwd);
        this.report(wrapEvent(event, lines, process.stderr.columns));
      }
    }
    const end = last ?? (await turn.ended);
    const failure = failureOf(end);
    this.#endLine();
    if (this.#hasUnstoredFiles) this.#warn(UNSTORED_WARNING);
    const facts = { context: this.#view.context, ...(this.#hasUnstoredFiles && { hasUnstoredFiles: true }) };
    if (this.#options.isJson) printJson({ ...turnResult(this.#session.id, this.#view, end), ...facts });
    else if (failure !== null && !process.stderr.isTTY) {
      process.stderr.write(`${harmless(failureText(failure.message, this.#view.turns.at(-1)))} (${failure.code})\n`);
      if (end.type === "turn_error" && end.pause) process.stderr.write(`${harmless(pauseText(end.pause))}\n`);
    }
    if (end.type === "turn_error" && end.pause?.reason === "usageLimit" && !this.#options.waits && !this.#options.isJson) {
      process.stderr.write("--wait waits for the reset.\n");
    }
    this.#exit?.();
    return exitCodeOf(end);
  }

  #follow(turn: OpenTurn): void {
    this.#turn = turn;
    if (this.#exit !== null) void this.#cancel(turn, this.#exit);
  }

  /** Reports the set-up command, whose events belong to no turn. A script's log gets only its failure, with the end of its output. */
  #followProcesses(): void {
    const format = (event: Parameters<typeof formatEvent>[0]) => formatEvent(event, this.#view, this.#style);
    let output = "";
    this.#session.on("process.started", (event) => {
      output = "";
      this.report(format(event));
    });
    this.#session.on("process.output", (event) => {
      output = (output + event.data).slice(-OUTPUT_LENGTH);
      this.report(format(event));
    });
    this.#session.on("process.exited", (event) => {
      if (process.stderr.isTTY) this.report(format(event));
      else if (event.exitCode !== 0) process.stderr.write(`${harmless(`Set-up:\n${output}`.trimEnd())}\n${format(event)}\n`);
    });
  }

  /** Follows the state of the session's files, whose events belong to no turn. */
  #followFiles(): void {
    this.#hasUnstoredFiles = this.#session.snapshot.session.hasUnstoredFiles === true;
    for (const type of ["files_unstored", "files_stored", "files_lost"] as const) {
      this.#session.on(type, (event) => {
        this.#hasUnstoredFiles = event.type === "files_unstored";
        if (event.type === "files_lost") this.#warn(lossText(event));
      });
    }
  }

  /** Reports something that a script's log needs, too. */
  #warn(text: string): void {
    if (process.stdout.isTTY) this.#endLine();
    process.stderr.write(`${this.#style("yellow", text)}\n`);
  }

  /** Stops the turn, and then ends the process. A second call ends it at once. */
  #stop(exit: () => void): void {
    if (this.#exit !== null) {
      exit();
      return;
    }
    this.#exit = exit;
    if (this.#turn !== null) void this.#cancel(this.#turn, exit);
    setTimeout(exit, STOP_TIMEOUT_MS).unref();
  }

  async #cancel({ turnId, isQueued }: OpenTurn, exit: () => void): Promise<void> {
    try {
      if (isQueued) {
        await this.#client.withdrawTurn({ sessionId: this.#session.id, turnId });
        exit();
      } else {
        await this.#session.stop();
      }
    } catch (error) {
      // The turn has started after it was queued.
      if (isQueued && error instanceof GatewayError && error.code === "TURN_NOT_QUEUED") this.#session.stop().catch(exit);
      else exit();
    }
  }

  #decide({ title, options }: PermissionRequested): Answer {
    const wanted = this.#options.approves ? (["allow_once", "allow_always"] as const) : (["reject_once"] as const);
    const option = wanted.flatMap((kind) => options.find((candidate) => candidate.kind === kind) ?? [])[0];
    if (!this.#options.approves) {
      this.#endLine();
      process.stderr.write(`Rejected: ${oneLine(title, TITLE_LENGTH)}. --approve grants permissions.\n`);
    }
    return option === undefined ? { dismissed: true } : { optionId: option.optionId };
  }

  /** Somebody else may have answered already. */
  #answer(requestId: string, answer: Answer): void {
    this.#session.answer(requestId, answer).catch((error: unknown) => this.report(errorText(error)));
  }

  #write(text: string): void {
    if (this.#options.isJson || text === "") return;
    this.#print(this.#isApart ? paragraphBreak(this.#printedEnd, text) + text : text);
    this.#isApart = false;
  }

  #print(text: string): void {
    process.stdout.write(printable(text));
    this.#printedEnd = (this.#printedEnd + text).slice(-2);
  }

  /** Shows progress, if somebody may be watching. */
  report(text: string): void {
    if (text === "" || !process.stderr.isTTY) return;
    if (process.stdout.isTTY) this.#endLine();
    process.stderr.write(`${text}\n`);
  }

  #endLine(): void {
    if (this.#printedEnd !== "" && !this.#printedEnd.endsWith("\n")) this.#print("\n");
  }
}

function exitCodeOf(end: TurnEnd): ExitCode {
  if (failureOf(end) !== null) return EXIT.failed;
  return end.type === "turn_complete" && end.stopReason === "end_turn" ? EXIT.done : EXIT.unfinished;
}

/** Ends the process as the signal would have, so that a calling script ends, too. */
function endBy(signal: NodeJS.Signals): void {
  process.removeAllListeners(signal);
  process.kill(process.pid, signal);
}

/** Returns what `run --json` prints. Pure. */
function turnResult(sessionId: string, view: SessionView, end: TurnEnd) {
  const { turns } = view;
  const error = failureOf(end);
  const items = turns.flatMap((turn) => turn.items);
  const files = [
    ...Map.groupBy(
      turns.flatMap((turn) => turn.files),
      ({ path }) => path,
    ).values(),
  ].flatMap(([first, ...later]) => (first === undefined ? [] : [{ ...first, last: (later.at(-1) ?? first).last }]));
  return {
    sessionId,
    turnId: turns[0]?.id ?? end.turnId,
    outcome: TURN_OUTCOMES[error === null ? end.type : "turn_error"],
    ...(end.type === "turn_complete" ? { stopReason: end.stopReason } : {}),
    ...(error === null ? {} : { error }),
    ...(end.type === "turn_error" && end.pause ? { pause: end.pause } : {}),
    text: turns.map(textOf).filter(Boolean).join("\n\n"),
    files: files.flatMap((file) => {
      const change = changeOf(file);
      return change === null ? [] : [{ path: file.path, change }];
    }),
    requests: items.flatMap((item) => (item.type === "request" ? [requestResult(item)] : [])),
    usage: totalUsage(view),
  };
}

function requestResult({ request, answer }: RequestItem) {
  if (request?.type === "permission_requested") {
    return { permission: request.title, approved: answer?.type === "approval_resolved" && answer.approved };
  }
  return { question: request?.question, dismissed: answer?.type !== "question_answered" || answer.dismissed };
}
