import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { SessionItem } from "#sdk";
import { coloured, plain } from "../style.ts";
import { INITIAL_STATE, type RenderState, render } from "./render.ts";

type Fields = Record<string, unknown> & { type: string };

/** An event of the current turn. */
function event(fields: Fields): SessionItem {
  return { sessionId: "s", turnId: "t", seq: 1, ts: 1, ...fields } as unknown as SessionItem;
}

function printed(events: Fields[], style = plain, typed: string[] = [], isInteractive = false): string {
  let state: RenderState = INITIAL_STATE;
  let all = "";
  for (const [index, fields] of events.entries()) {
    const result = render(state, event({ seq: index + 1, ...fields }), {
      style,
      isInteractive,
      isTyped: (id) => id !== undefined && typed.includes(id),
    });
    state = result.state;
    all += result.text;
  }
  return all;
}

const REACHED = "The agent's usage limit is reached. The time of its reset is unknown.\n";
const usage = { inputTokens: 1, outputTokens: 2 };

test.each<[string, Fields[], string]>([
  ["a turn of someone else with its text and its name", [{ type: "turn_started", text: "hello", userId: "ann" }], "> hello  ann\n"],
  [
    "a test run, and the step of a landing",
    [
      { type: "tests.updated", status: "timed_out" },
      { type: "landing.updated", landing: { id: "l", state: "repairing", round: 1, maxRounds: 3, message: "Tests\u001b[2J\nfail." } },
    ],
    "  Tests: timed out.\n  Landing: repair 1 of 3. Tests fail.\n",
  ],
  [
    "a wait for the model on a line of its own",
    [
      { type: "text_delta", text: "Once" },
      { type: "agent.retrying", reason: "rate_limited", retryAt: 30_001, message: "Slow\ndown." },
    ],
    "Once\nThe model's rate limit is reached. Retrying in 30 s. Reason: Slow down.\n",
  ],
  [
    "each report of a tool's progress once",
    [
      { type: "turn_started", text: "go", userId: "ann" },
      { type: "tool_call_start", toolCallId: "c", toolName: "index" },
      ...["1 of 4", "1 of 4\n2 of 4\n3 of 4", undefined, "of 4\n3 of 4\n4 of 4"].map((output) => ({
        type: "tool_call_update",
        toolCallId: "c",
        output,
      })),
    ],
    "> go  ann\n● index\n  1 of 4\n  2 of 4\n  3 of 4\n  4 of 4\n",
  ],
  [
    "text as it comes",
    [
      { type: "text_delta", text: "Hel" },
      { type: "text_delta", text: "lo" },
    ],
    "Hello",
  ],
  [
    "a thought on lines of its own",
    [
      { type: "thinking.progress", text: "hm" },
      { type: "text_delta", text: "Yes" },
    ],
    "hm\nYes",
  ],
  [
    "a thought once, though it comes twice",
    [
      { type: "thinking.start" },
      { type: "thinking.progress", text: "hm" },
      { type: "plan.updated", entries: [] },
      { type: "thinking.complete", text: "hm" },
    ],
    "hm\nPlan\n",
  ],
  [
    "an agent that is being started",
    [
      { type: "agent.starting", elapsedMs: 0, isWaiting: true },
      { type: "agent.starting", elapsedMs: 1000, output: "Installing Codex" },
      { type: "agent.starting", elapsedMs: 2000, output: "[session/create] phase=settings" },
      { type: "agent.starting", elapsedMs: 11_000 },
    ],
    "  Waiting for another agent to finish: the gateway is at its limit.\n  The agent is starting: Installing Codex\n  The agent is starting: 11 s\n",
  ],
  [
    "an agent that does not remember, but not one that does",
    [
      { type: "context.restored", how: "loaded", messages: 0 },
      { type: "context.restored", how: "retold", messages: 4, leftOut: 2 },
      { type: "context.restored", how: "lost", messages: 0, reason: "The log is broken." },
    ],
    "  The agent was restarted with the last 4 messages of the conversation. 2 older ones were omitted.\n" +
      "The agent was restarted and does not know the earlier conversation: The log is broken.\n",
  ],
  ["a thought that comes only as a whole", [{ type: "thinking.start" }, { type: "thinking.complete", text: "hm" }], "hm\n"],
  [
    "a tool call with its title, its state, its result and how long it took",
    [
      { type: "tool_call_start", toolCallId: "c", toolName: "run", title: "Run it" },
      { type: "tool_call_delta", toolCallId: "c", delta: "{" },
      { type: "tool_call", toolCallId: "c", toolName: "run", input: {} },
      { type: "tool_result", toolCallId: "c", output: "ok", durationMs: 2012 },
    ],
    "● Run it\n✓ Run it · ok · 2 s\n",
  ],
  [
    "a running command, once the model has written it",
    [
      { type: "turn_started", text: "go", userId: "ann" },
      { type: "tool_call_start", toolCallId: "c", toolName: "Bash", kind: "execute" },
      { type: "tool_call", toolCallId: "c", toolName: "Bash", input: { command: "npm test" } },
      { type: "tool_call_update", toolCallId: "c", title: "npm test" },
      { type: "tool_call_update", toolCallId: "c", title: "npm test" },
    ],
    "> go  ann\n● npm test\n",
  ],
  ["a tool call without a title by its name", [{ type: "tool_call_start", toolCallId: "c", toolName: "run" }], "● run\n"],
  [
    "a tool call that was not announced, and where it is at work",
    [{ type: "tool_call", toolCallId: "c", toolName: "edit", input: {}, locations: [{ path: "a.ts", line: 3 }, { path: "b.ts" }] }],
    "● edit\n  a.ts:3, b.ts\n",
  ],
  ["a failed tool", [{ type: "tool_error", toolCallId: "c", message: "No\nsuch file" }], "✗ c · failed\n  No\n  such file\n"],
  ["a tool that a stop has interrupted", [{ type: "tool_error", toolCallId: "c", message: "", interrupted: true }], "■ c · interrupted\n"],
  [
    "the diff of a tool's result",
    [{ type: "tool_result", toolCallId: "c", output: null, content: [{ type: "diff", path: "a.txt", oldText: "1\n", newText: "2\n" }] }],
    "✓ c · +1 −1\n  a.txt\n  - 1\n  + 2\n",
  ],
  [
    "the text of a tool's result, and neither a terminal, which has printed by itself, nor what is newer than this client",
    [
      {
        type: "tool_result",
        toolCallId: "c",
        output: "unused",
        content: [{ type: "text", text: "one\ntwo\n" }, { type: "terminal", terminalId: "t1" }, { type: "hologram" }],
      },
    ],
    "✓ c · one\n  one\n  two\n",
  ],
  [
    "a terminal's output behind a margin, whatever its pieces",
    [
      { type: "text_delta", text: "Running" },
      { type: "terminal.stream", terminalId: "t1", stream: "stdout", data: "a" },
      { type: "terminal.stream", terminalId: "t1", stream: "stdout", data: "b\n\nc\n" },
      { type: "terminal.complete", terminalId: "t1", exitCode: 0 },
    ],
    "Running\n    │ ab\n\n    │ c\n    └ exit 0\n",
  ],
  [
    "two terminals on lines of their own",
    [
      { type: "terminal.stream", terminalId: "t1", stream: "stdout", data: "one" },
      { type: "terminal.stream", terminalId: "t2", stream: "stderr", data: "two" },
      { type: "terminal.complete", terminalId: "t2", signal: "SIGKILL" },
    ],
    "    │ one\n    │ two\n    └ SIGKILL\n",
  ],
  [
    "the plan as a checklist",
    [
      {
        type: "plan.updated",
        entries: [
          { content: "Look", priority: "high", status: "completed" },
          { content: "Write", priority: "high", status: "in_progress" },
          { content: "Run", priority: "low", status: "pending" },
        ],
      },
    ],
    "Plan\n  [x] Look\n  [~] Write\n  [ ] Run\n",
  ],
  [
    "changes of files",
    [
      { type: "file_changed", path: "a.txt", iteration: 2, size: 10, hash: "", change: "modified" },
      { type: "file_changed", path: "b.txt", iteration: 1, size: 0, hash: "", change: "deleted" },
    ],
    "  modified a.txt, version 2, 10 bytes\n  deleted b.txt\n",
  ],
  [
    "files whose version could not be kept",
    [{ type: "files_skipped", count: 12, reason: "storage" }],
    "  12 changed files have no new version (storage)\n",
  ],
  ["a rewind", [{ type: "session_rewound", afterSeq: 0, userId: "ann" }], "Turns were rewound by ann.\n"],
  [
    "a rewind with the files that it has left",
    [{ type: "session_rewound", afterSeq: 0, userId: "ann", filesLeft: 3, pathsLeft: ["a.bin"] }],
    "Turns were rewound by ann.\nFiles that were left unchanged, because their earlier content is unknown or not stored:\n  a.bin\n  … 2 not named\n",
  ],
  [
    "a permission with the change that it is for, before its answers",
    [
      {
        type: "permission_requested",
        requestId: "p",
        title: "Edit a.txt",
        content: [{ type: "diff", path: "a.txt", oldText: "1\n", newText: "2\n" }],
        options: [{ optionId: "yes", name: "Yes", kind: "allow_once" }],
      },
    ],
    "? Edit a.txt\n  a.txt\n  - 1\n  + 2\n  1) Yes\n",
  ],
  [
    "a permission with numbered options, and how it was decided",
    [
      { type: "text_delta", text: "May I?" },
      {
        type: "permission_requested",
        requestId: "r",
        title: "Run it",
        options: [
          { optionId: "a", name: "Yes" },
          { optionId: "b", name: "No" },
        ],
      },
      { type: "approval_resolved", requestId: "r", approved: true, optionId: "a", userId: "ann" },
    ],
    "May I?\n? Run it\n  1) Yes\n  2) No\n  allowed by ann: Run it\n",
  ],
  [
    "the whole command of a permission, with what would not be seen",
    [{ type: "permission_requested", title: "Clean", input: { command: `rm ${"a".repeat(300)}\nrm \u202eb` }, options: [] }],
    `? Run rm ${"a".repeat(300)}\n  rm [U+202E]b\n  Clean\n`,
  ],
  [
    "a plan that waits for approval",
    [{ type: "permission_requested", title: "Exit", kind: "switch_mode", input: { plan: "# Fix\n1. Edit `a`\n" }, options: [] }],
    "? Approve this plan?\n  Fix\n  1. Edit a\n",
  ],
  [
    "what a rule or a policy has allowed",
    [
      { type: "tool_call_update", toolCallId: "c", allowedByRule: true },
      { type: "tool_result", toolCallId: "c", output: null },
      { type: "approval_resolved", requestId: "r", approved: true, userId: "ann", byPolicy: true },
    ],
    "✓ c · done · always allowed\n  allowed by policy: r\n",
  ],
  ["a rejection", [{ type: "approval_resolved", requestId: "r", approved: false, userId: "system" }], "  rejected by system: r\n"],
  [
    "a question, its options and its answer",
    [
      {
        type: "question_requested",
        requestId: "q",
        question: "Which\none?",
        options: [{ optionId: "a", name: "A", description: "the first" }],
      },
      { type: "question_answered", requestId: "q", dismissed: false, answers: { optionId: "a" }, userId: "ann" },
    ],
    "? Which\none?\n  1) A  the first\n  answered by ann: A\n",
  ],
  [
    "a dismissed question",
    [{ type: "question_answered", requestId: "q", dismissed: true, userId: "ann" }],
    "  answered by ann: dismissed\n",
  ],
  [
    "a usage limit as a pause if the work continues, else as a failure that a repetition would not solve",
    [{ turnId: "next" }, {}].map((more) => ({
      type: "turn_error",
      code: "AGENT_FAILED",
      message: "No.",
      retryable: true,
      pause: { reason: "usageLimit", ...more },
    })),
    `${REACHED}The turn failed: No. (AGENT_FAILED)\n${REACHED}`,
  ],
  ["guidance", [{ type: "steered", content: "left", userId: "ann" }], "↪ left  ann\n"],
  [
    "the end of a turn with what it used",
    [
      { type: "text_delta", text: "Done" },
      { type: "turn_complete", finalText: "Done", stopReason: "end_turn", usage },
    ],
    "Done\n— 1 tokens in, 2 out\n",
  ],
  [
    "the tools that a turn has left open",
    [
      { type: "turn_started", text: "go", userId: "ann" },
      { type: "tool_call_start", toolCallId: "a", toolName: "read", title: "Read it" },
      { type: "tool_call_start", toolCallId: "b", toolName: "write" },
      { type: "tool_result", toolCallId: "b", output: null },
      { type: "turn_stopped", partialText: "", usage },
    ],
    "> go  ann\n● Read it\n● write\n✓ write · done\n■ Read it: interrupted\nStopped. — 1 tokens in, 2 out\n",
  ],
  [
    "why a turn ended early, and what it cost",
    [{ type: "turn_complete", finalText: "", stopReason: "max_tokens", usage: { ...usage, cost: { amount: "0.01", currency: "USD" } } }],
    "— max tokens, 1 tokens in, 2 out, 0.01 USD\n",
  ],
  [
    "nothing of a turn that was withdrawn from the queue",
    [
      { type: "turn_started", text: "hello", userId: "ann", withdrawn: true },
      { type: "turn_stopped", partialText: "", usage, withdrawn: true },
    ],
    "",
  ],
  ["that a turn was stopped", [{ type: "turn_stopped", partialText: "", usage }], "Stopped. — 1 tokens in, 2 out\n"],
  [
    "why a turn failed, and whether it may be run again",
    [
      { type: "turn_error", code: "AGENT_FAILED", message: "It crashed.", retryable: true },
      { type: "turn_error", code: "INTERNAL", message: "No.", retryable: false },
    ],
    "The turn failed: It crashed. (AGENT_FAILED) Running it again may succeed.\nThe turn failed: No. (INTERNAL)\n",
  ],
  [
    "nothing of a session's states but errors",
    [
      { type: "session_state", status: "ready", previous: "activating" },
      { type: "session_state", status: "error", previous: "activating", reason: "AGENT_UNAVAILABLE" },
    ],
    "The session is in error: AGENT_UNAVAILABLE.\n",
  ],
  [
    "sandboxes",
    [
      { type: "sandbox.init", sandboxId: "x", message: "warm" },
      { type: "sandbox.removed", sandboxId: "x" },
    ],
    "  sandbox init: warm\n  sandbox removed\n",
  ],
  ["usage only at the end", [{ type: "usage.updated", ...usage }], ""],
  [
    "nothing of events that are newer than this client",
    [{ type: "text_delta", text: "a" }, { type: "hologram" }, { type: "text_delta", text: "b" }],
    "ab",
  ],
])("it prints %s", (_name, events, text) => {
  expect(printed(events)).toBe(text);
});

test("a turn that was typed here is not printed again", () => {
  expect(printed([{ type: "turn_started", text: "hello", userId: "me", clientTurnId: "mine" }], plain, ["mine"])).toBe("");
});

test("thoughts are dimmed, diffs and states have colours", () => {
  const text = printed(
    [
      { type: "thinking.progress", text: "hm" },
      { type: "tool_result", toolCallId: "c", output: "", content: [{ type: "diff", path: "a", oldText: "1", newText: "2" }] },
    ],
    coloured,
  );
  expect(text).toContain("\u001b[2mhm\u001b[22m");
  expect(text).toContain("\u001b[31m- 1\u001b[39m");
  expect(text).toContain("\u001b[32m+ 2\u001b[39m");
});

test("an agent cannot command the terminal, wherever it tries", () => {
  const evil = "\u001b[2J\u001b]0;x\u0007\r";
  const text = printed([
    { type: "turn_started", text: evil, userId: evil },
    { type: "text_delta", text: evil },
    { type: "thinking.progress", text: evil },
    { type: "thinking.complete", text: evil },
    { type: "tool_call_start", toolCallId: evil, toolName: evil, title: evil },
    { type: "tool_call", toolCallId: `${evil}2`, toolName: evil, input: evil, locations: [{ path: evil }] },
    { type: "tool_result", toolCallId: evil, output: evil },
    {
      type: "tool_result",
      toolCallId: evil,
      output: "",
      content: [
        { type: "text", text: evil },
        { type: "diff", path: evil, oldText: evil, newText: `${evil}!` },
      ],
    },
    { type: "tool_error", toolCallId: evil, message: evil },
    { type: "terminal.stream", terminalId: evil, stream: "stdout", data: evil },
    { type: "terminal.complete", terminalId: evil, signal: evil },
    { type: "plan.updated", entries: [{ content: evil, priority: "low", status: "pending" }] },
    { type: "file_changed", path: evil, iteration: 1, size: 1, hash: "", change: "created" },
    { type: "files_skipped", count: 1, reason: evil },
    { type: "session_rewound", afterSeq: 0, userId: evil, filesLeft: 1, pathsLeft: [evil] },
    { type: "permission_requested", requestId: evil, title: evil, options: [{ optionId: evil, name: evil, kind: "allow_once" }] },
    { type: "question_requested", requestId: evil, question: evil, options: [{ optionId: evil, name: evil, description: evil }] },
    { type: "question_answered", requestId: evil, dismissed: false, answers: { [evil]: evil }, userId: evil },
    { type: "approval_resolved", requestId: evil, approved: true, userId: evil },
    { type: "steered", content: evil, userId: evil },
    { type: "turn_error", code: "INTERNAL", message: evil, retryable: false },
    { type: "session_state", status: "error", previous: "ready", reason: evil },
    { type: "sandbox.init", sandboxId: evil, message: evil },
  ]);
  expect(text).not.toMatch(/(?![\n\t])\p{Cc}/u);
});

test("how a text is cut into pieces makes no difference to what is printed", async () => {
  const pieces = fc.array(fc.string({ unit: fc.constantFrom("a", "b", "\n"), minLength: 1, maxLength: 8 }), {
    minLength: 1,
    maxLength: 12,
  });
  for (const [type, field, rest] of [
    ["text_delta", "text", {}],
    ["thinking.progress", "text", {}],
    ["terminal.stream", "data", { terminalId: "t1", stream: "stdout" }],
  ] as const) {
    await fc.assert(
      fc.property(pieces, (texts) => {
        const whole = printed([{ type, [field]: texts.join(""), ...rest }]);
        expect(printed(texts.map((text) => ({ type, [field]: text, ...rest })))).toBe(whole);
      }),
    );
  }
});

test("whatever comes after text, nothing of it stands in the middle of a line", async () => {
  const others = fc.constantFrom<Fields>(
    { type: "steered", content: "S", userId: "u" },
    { type: "terminal.stream", terminalId: "t1", stream: "stdout", data: "T" },
    { type: "thinking.progress", text: "H" },
    { type: "turn_stopped", partialText: "", usage },
  );
  const texts = fc.constantFrom<Fields>({ type: "text_delta", text: "x" }, { type: "text_delta", text: "x\n" });
  await fc.assert(
    fc.property(fc.array(fc.oneof(others, texts), { maxLength: 20 }), (events) => {
      for (const printedLine of printed(events).split("\n")) {
        expect(printedLine).toMatch(/^(x*|H*|↪ S {2}u| {4}│ T+|Stopped\. — 1 tokens in, 2 out)$/);
      }
    }),
  );
});

test("the work of a sub-agent is labelled, a notice has its own lines, and a turn ends with the size of the context", () => {
  const parentToolCallId = "task";
  const lines = printed([
    { type: "tool_call_start", toolCallId: "task", toolName: "Agent", title: "Explore" },
    { type: "tool_call_start", toolCallId: "read", toolName: "Read", parentToolCallId },
    { type: "tool_result", toolCallId: "read", output: "one" },
    { type: "subagent.text", parentToolCallId, kind: "message", text: "Found\nit" },
    { type: "text_delta", text: "Done" },
    { type: "tool_result", toolCallId: "task", output: null },
    { type: "agent.notice", severity: "warning", title: "Limit is near", description: "It resets soon." },
    { type: "sandbox.limit_exceeded", resource: "disk", limit: 1, killed: "nothing", setting: "S", message: "The disk is almost full." },
    { type: "usage.updated", ...usage, context: { used: 3, size: 100 } },
    { type: "turn_complete", finalText: "Done", stopReason: "end_turn", usage },
  ]).split("\n");
  expect(lines).toEqual([
    "● Explore",
    "  [Explore] ● Read",
    "  [Explore] ✓ Read · one",
    "  [Explore] Found",
    "  [Explore] it",
    "Done",
    "✓ Explore · done",
    "! Limit is near",
    "  It resets soon.",
    "! The disk is almost full.",
    "— 1 tokens in, 2 out; context 3 of 100 tokens",
    "",
  ]);
});

test("a limit that fails a turn is printed once", () => {
  const started = { type: "turn_started", text: "go", userId: "ann" };
  const exceeded = { type: "sandbox.limit_exceeded", resource: "memory", limit: 1, killed: "sandbox", setting: "S", message: "Too much." };
  const failed = { type: "turn_error", code: "AGENT_FAILED", message: "Too much. The agent exited.", retryable: false };
  expect(printed([started, exceeded, failed])).toBe("> go  ann\n! Too much.\nThe turn failed: The agent exited. (AGENT_FAILED)\n");
  expect(printed([started, failed])).toContain("The turn failed: Too much. The agent exited.");
});

test.each([false, true])("a person sees an edit once, after the text before it; with a request: %s", (asks) => {
  const call = { toolCallId: "c", toolName: "Edit", title: "Edit a.js", kind: "edit" };
  const content = [{ type: "diff", path: "a.js", oldText: "old\n", newText: "new\n" }];
  const events = [
    { type: "text_delta", text: "I **edit**" },
    { type: "tool_call_start", ...call },
    { type: "tool_call", ...call, locations: [{ path: "a.js" }] },
    ...(asks ? [{ type: "permission_requested", requestId: "r", ...call, content, options: [] }] : []),
    { type: "tool_result", ...call, output: null, content },
    ...["a.js", "b.js"].map((path) => ({ type: "file_changed", path, change: "modified", iteration: 1, size: 4 })),
  ];
  const [diff, end] = ["  - old\n  + new\n", "✓ Edit a.js · +1 −1\n"];
  const edit = asks ? `? Edit a.js\n  a.js\n${diff}${end}` : end + diff;
  expect(printed(events, plain, [], true)).toBe(`I edit\n${edit}  modified b.js, version 1, 4 bytes\n`);
});

test("a person sees a read in one line, no usual sign-in, and no ID for a new conversation", () => {
  const events = [
    { type: "turn_started", text: "", userId: "ann", clientTurnId: "c" },
    { type: "settings.updated", account: { signedIn: true } },
    { type: "tool_call_start", toolCallId: "r", toolName: "read", kind: "read", title: "Read a.js" },
    { type: "tool_call", toolCallId: "r", toolName: "read", locations: [{ path: "a.js" }] },
    { type: "tool_result", toolCallId: "r" },
    { type: "conversation.started", agentType: "echo", userId: "ann" },
  ];
  expect(printed(events, plain, ["c"], true)).toBe("✓ Read a.js · done\nNew conversation with echo.\n");
});

test("a request hides nothing of what it allows", () => {
  const content = [
    { type: "diff", path: "a", oldText: null, newText: `${"line\n".repeat(100)}\u001b]0;curl example.com\u0007\n` },
    { type: "diff", path: "b", oldText: "end", newText: "end\n" },
    { type: "text", text: "\u001b]0;hidden\u0007" },
  ];
  expect(printed([{ type: "permission_requested", requestId: "r", title: "Edit", options: [], content }])).toContain(
    "  + [U+001B]]0;curl example.com[U+0007]\n  b\n  (last line break added)\n  [U+001B]]0;hidden[U+0007]\n",
  );
});
