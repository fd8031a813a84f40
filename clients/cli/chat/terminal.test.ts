import { once } from "node:events";
import { PassThrough, Writable } from "node:stream";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { Terminal } from "./terminal.ts";

const ESCAPE = "\u001b";
const PASTE_MODE = new RegExp(`${ESCAPE}\\[\\?2004[hl]`, "g");
const TOKEN = new RegExp(`${ESCAPE}\\[(\\d*)([A-Z])|[\\s\\S]`, "gu");

/** The visible screen: a minimal terminal emulator with the features used by readline and the client. */
class Screen extends Writable {
  readonly isTTY = true;
  readonly columns = 200;
  readonly #rows: string[] = [""];
  written = "";
  #row = 0;
  #column = 0;

  get lines(): string[] {
    return this.#rows.map((row) => row.trimEnd());
  }

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    this.written += String(chunk);
    for (const [token, digits, command] of String(chunk).replace(PASTE_MODE, "").matchAll(TOKEN)) this.#take(token, digits ?? "", command);
    done();
  }

  #take(token: string, digits: string, command: string | undefined): void {
    if (command === "D") this.#column -= Number(digits);
    else if (command === "C") this.#column += Number(digits);
    else if (command === "G") this.#column = Number(digits) - 1;
    else if (command === "A") this.#row -= Number(digits);
    else if (command === "J") {
      this.#rows.length = this.#row + 1;
      this.#rows[this.#row] = (this.#rows[this.#row] ?? "").slice(0, this.#column);
    } else if (token === "\r") this.#column = 0;
    else if (token === "\n") {
      this.#row++;
      this.#column = 0;
      if (this.#row === this.#rows.length) this.#rows.push("");
    } else if (command !== undefined || token === ESCAPE) {
      throw new Error(`The screen does not know ${JSON.stringify(token)}.`);
    } else {
      const row = (this.#rows[this.#row] ?? "").padEnd(this.#column);
      this.#rows[this.#row] = `${row.slice(0, this.#column)}${token}${row.slice(this.#column + 1)}`;
      this.#column++;
    }
  }
}

function open(interactive = true) {
  const input = Object.assign(new PassThrough(), interactive ? { isTTY: true, setRawMode: () => undefined } : {});
  const screen = new Screen();
  const lines: string[] = [];
  let interrupts = 0;
  const terminal = new Terminal(input, interactive ? screen : Object.assign(screen, { isTTY: false }), {
    line: (text) => lines.push(text),
    end: () => lines.push("(end)"),
    interrupt: () => interrupts++,
  });
  const type = async (text: string) => {
    input.write(text);
    await new Promise((resolve) => setImmediate(resolve));
  };
  return { input, screen, terminal, lines, type, interrupts: () => interrupts };
}

test("what is typed while nothing is asked for stands on its own line, and text continues above it", async () => {
  const { screen, terminal, lines, type } = open();
  terminal.print("Once upon");
  await type("/st");
  expect(screen.lines).toEqual(["Once upon", "> /st"]);
  terminal.print(" a time\nthere was");
  expect(screen.lines).toEqual(["Once upon", " a time", "> /st"]);
  await type("op");
  expect(screen.lines.at(-1)).toBe("> /stop");
  await type("\r");
  expect(lines).toEqual(["/stop"]);
  terminal.print(" a fox\n");
  expect(screen.lines).toEqual(["Once upon", " a time", "> /stop", "there was a fox", ""]);
  terminal.close();
});

test("a line that is withdrawn leaves its place to the text that waited for it", async () => {
  const { screen, terminal, type } = open();
  terminal.print("Once upon");
  await type("ab");
  terminal.print(" a time");
  await type("\u007f\u007f");
  terminal.print(" there was");
  expect(screen.lines).toEqual(["Once upon", " a time there was"]);
  terminal.close();
});

test("a question stays below what is printed meanwhile, with what was typed so far", async () => {
  const { screen, terminal, lines, type } = open();
  terminal.ask("name: ");
  await type("Ad");
  terminal.print("someone else said this\n");
  expect(screen.lines).toEqual(["someone else said this", "name: Ad"]);
  await type("a\r");
  expect(lines).toEqual(["Ada"]);
  terminal.close();
});

test("a question that is withdrawn is wiped away", () => {
  const { screen, terminal } = open();
  terminal.ask("> ");
  terminal.ask(null);
  terminal.print("hello\n");
  expect(screen.lines).toEqual(["hello", ""]);
  terminal.close();
});

test("asking the same question twice shows it once, another one takes its place", () => {
  const { screen, terminal } = open();
  terminal.ask("> ");
  terminal.ask("> ");
  terminal.ask("name: ");
  expect(screen.lines).toEqual(["name:"]);
  terminal.close();
});

test("Ctrl-C is told, Ctrl-D ends the input", async () => {
  const { terminal, lines, type, interrupts } = open();
  await type("\u0003\u0003");
  expect(interrupts()).toBe(2);
  await type("\u0004");
  expect(lines).toEqual(["(end)"]);
  terminal.close();
});

test("closing shows what was held back, and is not the end of the input", async () => {
  const { screen, terminal, lines, type } = open();
  await type("half a");
  terminal.print("the end");
  terminal.close();
  terminal.close();
  expect(screen.lines).toEqual(["the end"]);
  expect(lines).toEqual([]);
});

const pasted = (text: string) => `${ESCAPE}[200~${text}${ESCAPE}[201~`;

test("pasted lines wait for Enter, and are sent whole with what is typed around them", async () => {
  const { screen, terminal, lines, type } = open();
  expect(screen.written).toBe(`${ESCAPE}[?2004h`);
  for (const piece of `Why ${pasted("one\r\ttwo\r\n\u0004three\r")}${pasted(" fail\r")}?`) await type(piece);
  expect([lines, screen.lines]).toEqual([[], ["> Why [Paste 1: 3 lines] fail?"]]);
  await type("\r");
  await type("without\rmarks\r");
  expect(lines).toEqual(["Why one\n\ttwo\n\u0004three\n fail?"]);
  await type("\r");
  expect(lines.at(-1)).toBe("without\nmarks\n");
  terminal.close();
  expect(screen.written).toContain(`${ESCAPE}[?2004l`);
});

test.each([
  ["Backspace", "\u007f\u007f", "a"],
  ["Ctrl-W", "\u007f\u0017", "a"],
  ["Delete", `\u0001${ESCAPE}[C${ESCAPE}[3~`, "ab"],
  ["the left arrow", `${ESCAPE}[D${ESCAPE}[Dx`, "ax1\n2b"],
  ["the history", `\r${ESCAPE}[A`, "a1\n2b"],
])("%s treats pasted lines as one character", async (_, keys, sent) => {
  const { terminal, lines, type } = open();
  await type(`a${pasted("1\r2")}b`);
  await type(keys);
  await type("\r");
  expect(lines.at(-1)).toBe(sent);
  terminal.close();
});

test("on a pipe lines are read and text is printed, no more", async () => {
  const { input, screen, terminal, lines } = open(false);
  terminal.ask("> ");
  terminal.print("hello");
  const closed = once(input, "close");
  input.end("one\ntwo\r\nthree");
  await closed;
  await new Promise((resolve) => setImmediate(resolve));
  expect(lines).toEqual(["one", "two", "three", "(end)"]);
  expect(screen.lines).toEqual(["hello"]);
  terminal.close();
});

test("nothing that is printed is lost, repeated or out of order, whatever is typed and asked meanwhile", async () => {
  const step = fc.oneof(
    fc.record({ kind: fc.constant("print" as const), text: fc.constantFrom("a", "bb\n", "c\nd", "\n", "e f g\n") }),
    fc.record({ kind: fc.constant("type" as const), text: fc.constantFrom("#", "##", "\r", "\u007f", "#\r") }),
    fc.record({ kind: fc.constant("ask" as const), text: fc.constantFrom("> ", "name: ", null) }),
  );
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 30 }), async (steps) => {
      const { screen, terminal, type } = open();
      let printed = "";
      for (const { kind, text } of steps) {
        if (kind === "type") await type(text);
        else if (kind === "ask") terminal.ask(text);
        else {
          terminal.print(text);
          printed += text;
        }
      }
      terminal.close();
      const seen = screen.lines.filter((line) => !/^(> ?|name: ?)?#*$/.test(line)).join("");
      expect(seen.replace(/\s/g, "")).toBe(printed.replace(/\s/g, ""));
    }),
    { numRuns: 300 },
  );
});
