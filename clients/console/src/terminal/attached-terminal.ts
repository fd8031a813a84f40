import { signal } from "@preact/signals";
import { FitAddon } from "@xterm/addon-fit";
import { Terminal } from "@xterm/xterm";
import type { ProcessScreen } from "#sdk";
import { InputQueue } from "../../../shared/input-queue.ts";
import { client } from "../gateway/client.ts";
import { actionOf } from "./keys.ts";
import { terminalTheme } from "./theme.ts";

/** Length of undrawn output at which further output is skipped, and later replaced by a snapshot. Hidden pages draw slowly. */
const MAX_UNDRAWN = 1_000_000;
/** Time in ms for which a size has to last before the program learns of it. */
const RESIZE_MS = 60;
const SCROLLBACK = 5000;
const MAX_SIZE = { columns: 1000, rows: 500 };
/** Resets the terminal, and shows its cursor. */
const RESET = "\x1bc\x1b[?25h";
/** Queries that the gateway has answered already. */
const QUERIES = [
  ...["c", "n"].map((final) => ({ final })),
  { prefix: ">", final: "c" },
  { prefix: "?", final: "n" },
  { intermediates: "$", final: "p" },
  { prefix: "?", intermediates: "$", final: "p" },
];

/** The preview and the tab of terminals can show one process, and share its attachment. */
const shown = new Set<AttachedTerminal>();

interface AttachedTerminalOptions {
  readonly sessionId: string;
  readonly processId: string;
  readonly element: HTMLElement;
  /** Moves the focus out of the terminal. */
  readonly leave: (isBackwards: boolean) => void;
}

/** An xterm.js terminal that shows a process, also across reconnects. Its size is that which the gateway reports. */
export class AttachedTerminal {
  /** False until the first snapshot of each connection. */
  readonly isAttached = signal(false);
  readonly problem = signal<string | null>(null);
  readonly xterm = new Terminal({
    fontFamily: getComputedStyle(document.documentElement).getPropertyValue("--mono"),
    fontSize: 13,
    lineHeight: 1.25,
    minimumContrastRatio: 4.5,
    scrollback: SCROLLBACK,
  });
  /** Set it when the process has exited. */
  hasExited = false;
  readonly #target: { readonly sessionId: string; readonly processId: string };
  readonly #element: HTMLElement;
  readonly #fit = new FitAddon();
  readonly #stops: (() => void)[];
  #size = { columns: 0, rows: 0 };
  #undrawn = 0;
  #isSkipping = false;
  #resizing: ReturnType<typeof setTimeout> | undefined;

  constructor({ sessionId, processId, element, leave }: AttachedTerminalOptions) {
    const { xterm } = this;
    this.#target = { sessionId, processId };
    this.#element = element;
    xterm.loadAddon(this.#fit);
    xterm.open(element);
    for (const query of QUERIES) xterm.parser.registerCsiHandler(query, () => true);
    xterm.parser.registerDcsHandler({ intermediates: "$", final: "q" }, () => true);
    xterm.attachCustomKeyEventHandler((event) => this.#press(event, leave));
    const input = new InputQueue(
      (data) => client.writeProcess({ ...this.#target, data }),
      ({ message }) => {
        if (!this.hasExited) this.problem.value = `Input may be lost. ${message}`;
      },
    );
    // Without a connection, input would run later by surprise.
    xterm.onData((data) => {
      if (!this.hasExited && client.state === "open") input.add(data);
    });
    // The person who types decides on the size.
    xterm.textarea?.addEventListener("focus", () => this.#claimSize());
    const sizes = new ResizeObserver(() => {
      clearTimeout(this.#resizing);
      this.#resizing = setTimeout(() => this.#claimSize(), RESIZE_MS);
    });
    sizes.observe(element);
    this.#stops = [
      () => sizes.disconnect(),
      terminalTheme.subscribe((theme) => {
        xterm.options.theme = theme;
      }),
      client.on("process.screen", (update) => update.processId === processId && this.#draw(update)),
      client.on("session_synced", (event) => event.sessionId === sessionId && this.attach()),
      client.on("state", ({ state }) => {
        if (state !== "open") this.isAttached.value = false;
      }),
    ];
    shown.add(this);
    this.attach();
  }

  /** Asks for a snapshot, and for the output after it. */
  attach(): void {
    this.problem.value = null;
    client.attachProcess(this.#target).catch((error: Error) => {
      // The session is not joined yet, or the process is gone. An event follows in both cases.
      if ("code" in error && (error.code === "INVALID_STATE" || error.code === "NOT_FOUND")) return;
      if (client.state === "open") this.problem.value = error.message;
    });
  }

  dispose(): void {
    for (const stop of this.#stops) stop();
    clearTimeout(this.#resizing);
    this.xterm.dispose();
    shown.delete(this);
    const other = [...shown].find((terminal) => terminal.#target.processId === this.#target.processId);
    if (other !== undefined) other.#claimSize();
    else if (client.state === "open") client.detachProcess(this.#target).catch(() => undefined);
  }

  #draw({ data, columns, rows, snapshot = false }: ProcessScreen): void {
    this.#isSkipping = !snapshot && (this.#isSkipping || this.#undrawn > MAX_UNDRAWN);
    if (this.#isSkipping) return;
    // Earlier output is drawn in the size for which it was written.
    if (columns !== this.#size.columns || rows !== this.#size.rows) this.xterm.write("", () => this.xterm.resize(columns, rows));
    this.#size = { columns, rows };
    this.#undrawn += data.length;
    this.xterm.write(snapshot ? RESET + data : data, () => {
      this.#undrawn -= data.length;
      if (snapshot) this.#claimSize();
      if (this.#isSkipping && this.#undrawn === 0) this.attach();
    });
    if (snapshot) this.isAttached.value = true;
  }

  #claimSize(): void {
    const fitting = this.#element.clientHeight > 0 && this.isAttached.peek() ? this.#fit.proposeDimensions() : undefined;
    if (fitting === undefined || Number.isNaN(fitting.cols + fitting.rows)) return;
    const [columns, rows] = [Math.min(fitting.cols, MAX_SIZE.columns), Math.min(fitting.rows, MAX_SIZE.rows)];
    if (this.hasExited) this.xterm.resize(columns, rows);
    else if (columns !== this.#size.columns || rows !== this.#size.rows) {
      // The next snapshot repeats it.
      client.resizeProcess({ ...this.#target, columns, rows }).catch(() => undefined);
    }
  }

  /** Returns whether the key goes to the program. */
  #press(event: KeyboardEvent, leave: AttachedTerminalOptions["leave"]): boolean {
    const action = actionOf(event, this.xterm.hasSelection(), /^(Mac|iP)/.test(navigator.platform));
    // The browser pastes by itself.
    if (action === null || action === "paste" || event.type !== "keydown") return action === null;
    event.preventDefault();
    if (action === "leave") leave(event.shiftKey);
    else {
      // Unlike `navigator.clipboard`, this also works without HTTPS.
      document.execCommand("copy");
      this.xterm.clearSelection();
    }
    return false;
  }
}
