import { getHeapSpaceStatistics, setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { ToolContent } from "../../../../generated/gateway/types.ts";
import type { TurnEventBody } from "../../state/session-state.ts";
import { type Clock, TextTick, UPDATE_MS } from "./pacing.ts";
import { TurnWriter } from "./turn-writer.ts";

const turnId = "00000000-0000-4000-8000-000000000001";

/** A writer with a clock controlled by the test. */
class Stage {
  readonly events: TurnEventBody[] = [];
  readonly #clock: Clock = {
    setTimer: (callback, ms) => {
      const timer = { callback, at: this.#now + ms };
      this.#timers.add(timer);
      return () => this.#timers.delete(timer);
    },
    now: () => this.#now,
  };
  readonly #tick = new TextTick(this.#clock);
  readonly writer = this.addWriter();
  readonly #timers = new Set<{ callback: () => void; at: number }>();
  #now = 0;

  get bytes(): number {
    return this.events.reduce((sum, event) => sum + JSON.stringify(event).length, 0);
  }

  get timers(): number {
    return this.#timers.size;
  }

  addWriter(): TurnWriter {
    return new TurnWriter({ turnId, append: (event) => this.events.push(event), tick: this.#tick, ...this.#clock });
  }

  /** Advances the time, and runs the timers that are due. */
  pass(ms: number): void {
    const end = this.#now + ms;
    for (;;) {
      const next = [...this.#timers].filter(({ at }) => at <= end).sort((left, right) => left.at - right.at)[0];
      if (next === undefined) break;
      this.#timers.delete(next);
      this.#now = next.at;
      next.callback();
    }
    this.#now = end;
  }
}

const shown = (text: string): ToolContent[] => [{ type: "text", text }];
const update = (fields: object) => ({ type: "tool_call_update" as const, toolCallId: "t", ...fields });

test("the first text after a pause is written at once, and quickly following text is merged", () => {
  const { events, writer, pass } = bound(new Stage());
  for (const text of ["a", "b", "c"]) {
    writer.text(text);
    pass(0);
  }
  expect(events).toMatchObject([{ text: "a" }]);
  pass(5 * LIMITS.coalesceTime);
  writer.text("d");
  pass(0);
  expect(events).toMatchObject([{ text: "a" }, { text: "bc" }, { text: "d" }]);
});

test("the text of all turns waits for one timer, which a turn that ends neither cancels for the others nor leaves behind", () => {
  const stage = new Stage();
  const writers = [stage.writer, stage.addWriter(), stage.addWriter()];
  for (const [index, writer] of writers.entries()) {
    writer.text("first");
    stage.pass(7);
    writer.text(`turn ${index}`);
  }
  expect(stage.timers).toBe(1);
  stage.writer.close();
  stage.pass(LIMITS.coalesceTime - 22);
  expect(stage.events.slice(3)).toMatchObject([{ text: "turn 0" }]);
  stage.pass(1);
  expect(stage.events.slice(4)).toMatchObject([{ text: "turn 1" }, { text: "turn 2" }]);
  for (const writer of writers.slice(1)) writer.text("last");
  for (const writer of writers) writer.close();
  expect(stage.events.slice(6)).toMatchObject([{ text: "last" }, { text: "last" }]);
  expect(stage.timers).toBe(0);
});

test("neither the answer after a thought nor terminal output waits for the tick", () => {
  const { events, writer, pass } = bound(new Stage());
  writer.thought("h");
  pass(0);
  writer.thought("m");
  writer.text("a");
  pass(0);
  expect(events.slice(-2)).toMatchObject([{ type: "thinking.complete", text: "hm" }, { text: "a" }]);
  writer.text("b");
  writer.emit({ type: "terminal.stream", terminalId: "1", stream: "stdout", data: "ok\n" });
  pass(UPDATE_MS);
  expect(events.slice(-2)).toMatchObject([{ text: "b" }, { data: "ok\n" }]);
});

test("the first change to a tool call is written at once, and quickly following ones are merged", () => {
  const { events, writer, pass } = bound(new Stage());
  writer.emit(update({ content: shown("a") }));
  expect(events).toHaveLength(1);
  writer.emit(update({ content: shown("a b"), title: "B" }));
  writer.emit(update({ content: shown("a b c") }));
  expect(events).toHaveLength(1);
  pass(UPDATE_MS);
  expect(events.slice(1)).toEqual([update({ turnId, content: shown("a b c"), title: "B" })]);
});

test("output that an agent resends a thousand times stays small in the log, which has its last state", () => {
  const stage = new Stage();
  const { events, writer, pass } = bound(stage);
  let text = "";
  for (let count = 0; count < 1000; count++) {
    text += "x".repeat(1000);
    writer.emit(update({ content: shown(text) }));
    pass(5);
  }
  expect(stage.bytes).toBeLessThan(3 * text.length);
  pass(60_000);
  expect(events.at(-1)).toMatchObject({ content: shown(text) });
});

test("pending changes are written before the end of a tool call, without the fields that the end repeats", () => {
  const ends = [
    [{ type: "tool_result" as const, toolCallId: "t", output: null, content: shown("b") }, { title: "B" }],
    [
      { type: "tool_error" as const, toolCallId: "t", message: "no" },
      { title: "B", content: shown("b") },
    ],
  ] as const;
  for (const [end, left] of ends) {
    const { events, writer, pass } = bound(new Stage());
    writer.emit(update({ content: shown("a") }));
    writer.emit(update({ content: shown("b"), title: "B" }));
    writer.emit(end);
    pass(60_000);
    expect(events.slice(1)).toEqual([update({ turnId, ...left }), { ...end, turnId }]);
  }
});

test("the last state of a progress bar in a tool call precedes its result", () => {
  const { events, writer, pass } = bound(new Stage());
  for (const text of ["1%", "2%", "3%"]) {
    writer.emit(update({ content: shown(text) }));
    pass(UPDATE_MS);
  }
  writer.emit({ type: "tool_result", toolCallId: "t", output: null, content: shown("done") });
  expect(events).toMatchObject(["1%", "3%", "done"].map((text) => ({ content: shown(text) })));
});

test("pending changes are written at the end of the turn", () => {
  const { events, writer, pass } = bound(new Stage());
  writer.emit(update({ content: shown("a") }));
  writer.emit(update({ content: shown("b") }));
  writer.close();
  pass(60_000);
  expect(events).toHaveLength(2);
});

function bound(stage: Stage) {
  return { events: stage.events, writer: stage.writer, pass: (ms: number) => stage.pass(ms) };
}

test("messages with different IDs are separated, both in the stream and in the text of the turn", () => {
  const { events, writer } = bound(new Stage());
  writer.text("one", { messageId: "a" });
  writer.text(" more", { messageId: "a" });
  writer.text("two", { messageId: "b" });
  writer.text(" too");
  writer.close();
  expect(events).toEqual([
    { type: "text_delta", turnId, messageId: "a", text: "one more" },
    { type: "text_delta", turnId, messageId: "b", text: "\n\ntwo too" },
  ]);
});

test("thoughts with different IDs are separate", () => {
  const { events, writer } = bound(new Stage());
  writer.thought("hm", "a");
  writer.thought("oh", "b");
  writer.close();
  expect(events.flatMap((event) => (event.type === "thinking.complete" ? [event.text] : []))).toEqual(["hm", "oh"]);
});

test("half a surrogate pair is held back until the other half follows, and replaced if none does", () => {
  const [high = "", low = ""] = "👋".split("");
  const { events, writer, pass } = bound(new Stage());
  writer.text(`a${high}`);
  pass(1000);
  writer.emit({ type: "plan.updated", entries: [] });
  writer.text(`${low}b${high}`);
  writer.close();
  const texts = events.flatMap((event) => (event.type === "text_delta" ? [event.text] : []));
  expect(texts).toEqual(["a", "👋b", "\ufffd"]);
});

test("terminal output is buffered, and overwritten parts are not logged", () => {
  const { events, writer, pass } = bound(new Stage());
  const print = (data: string) => writer.emit({ type: "terminal.stream", terminalId: "1", stream: "stdout", data });
  const printed = () => events.flatMap((event) => (event.type === "terminal.stream" ? [event.data] : []));
  for (let percent = 0; percent <= 100; percent++) print(`\r${percent} %`);
  expect(events).toEqual([]);
  pass(UPDATE_MS);
  expect(printed()).toEqual(["100 %"]);
  print(", done\r");
  print("\n");
  writer.emit({ type: "terminal.complete", terminalId: "1", exitCode: 0 });
  expect(printed()).toEqual(["100 %", ", done\r\n"]);
  expect(events.at(-1)?.type).toBe("terminal.complete");
});

test.each<[string, (bar: string) => string[]]>([
  ["a carriage return", (bar) => [`\r${bar}`]],
  ["separate writes", (bar) => ["\r", bar]],
  ["backspaces", (bar) => [`\b\b\b\b${bar}`]],
  ["a column", (bar) => [`\u001b[2K\u001b[1G${bar}`]],
  ["several lines", (bar) => ["\u001b[2A", `${"#".repeat(400)}\n`, `${bar}\n`]],
])("a progress bar with %s writes ten events a second, and its last state", (_, frame) => {
  const { events, writer, pass } = bound(new Stage());
  const print = (data: string) => writer.emit({ type: "terminal.stream", terminalId: "1", stream: "stderr", data });
  for (let step = 1; step <= 200; step++) {
    for (const data of frame(`${step}%`)) print(data);
    writer.emit(update({ status: "in_progress", content: shown(`${step}%`) }));
    writer.text("word ");
    pass(5);
  }
  pass(LIMITS.redrawTime);
  for (const type of ["terminal.stream", "tool_call_update"]) {
    const written = events.filter((event) => event.type === type);
    // One at the start, and one at the end of each interval.
    expect(written).toHaveLength(11);
    expect(JSON.stringify(written.at(-1))).toContain("200%");
  }
});

test.each<[string, (writer: TurnWriter) => void]>([
  ["the end of the command", (writer) => writer.emit({ type: "terminal.complete", terminalId: "1", exitCode: 0 })],
  ["a line of the other stream", (writer) => writer.emit({ type: "terminal.stream", terminalId: "1", stream: "stdout", data: "ok\n" })],
  ["the end of the turn", (writer) => writer.close()],
])("the last state of a progress bar precedes %s", (_, end) => {
  const { events, writer, pass } = bound(new Stage());
  for (const data of ["\r1%", "\r2%", "\r3%"]) {
    writer.emit({ type: "terminal.stream", terminalId: "1", stream: "stderr", data });
    pass(UPDATE_MS);
  }
  end(writer);
  expect(events.slice(0, 2)).toMatchObject([{ data: "1%" }, { data: "\r3%" }]);
});

test("an image is a separate event between the texts around it", () => {
  const media = { mimeType: "image/png", data: "AAAA", size: 3 };
  const { events, writer } = bound(new Stage());
  writer.text("see ");
  writer.text("[image image/png]", { media });
  writer.text(" there");
  writer.close();
  expect(events).toEqual([
    { type: "text_delta", turnId, text: "see " },
    { type: "text_delta", turnId, text: "[image image/png]", media },
    { type: "text_delta", turnId, text: " there" },
  ]);
});

test("a long turn leaves no garbage in the old generation of the heap", () => {
  setFlagsFromString("--expose-gc");
  const collect = runInNewContext("gc") as () => void;
  const oldBytes = () => getHeapSpaceStatistics().find(({ space_name }) => space_name === "old_space")?.space_used_size ?? Number.NaN;
  const never = () => () => undefined;
  const writer = new TurnWriter({ turnId, append: () => undefined, tick: { wait: never }, setTimer: never, now: () => 0 });
  const pieces = 30_000;
  collect();
  collect();
  const before = oldBytes();
  for (let piece = 0; piece < pieces; piece++) {
    writer.text("word ");
    writer.finish();
  }
  expect((oldBytes() - before) / pieces).toBeLessThan(60);
});
