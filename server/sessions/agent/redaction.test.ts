import { expect, test } from "vitest";
import type { AgentContext } from "../../agents/runtime/agent-runtime.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { SecretValues } from "../../core/security/secret-values.ts";
import { RedactedWriter, redactedContext } from "./redaction.ts";

const SECRET = "a1confidential";
const SECRETS = new SecretValues([SECRET]);
const TEXT = `Found ${SECRET} here`;

/** Expects that a report arrives without the secret, and with the text around it. */
function expectRedacted(report: (receive: (...values: unknown[]) => void) => unknown): void {
  const received: unknown[] = [];
  report((...values) => received.push(values.map((value) => (value instanceof Uint8Array ? Buffer.from(value).toString() : value))));
  expect(JSON.stringify(received)).toMatch(/Found .* here/);
  expect(JSON.stringify(received)).not.toContain(SECRET);
}

test.each<[string, (writer: RedactedWriter) => void]>([
  ["text", (writer) => writer.text(TEXT)],
  ["text with media", (writer) => writer.text(TEXT, stub({ media: { name: TEXT } }))],
  ["thought", (writer) => writer.thought(TEXT)],
  ["terminal", (writer) => writer.emit(stub({ type: "terminal.stream", data: TEXT }))],
  ["subagent", (writer) => writer.emit(stub({ type: "subagent.text", text: TEXT }))],
  ["arguments of a tool", (writer) => writer.emit(stub({ type: "tool_call_delta", delta: TEXT }))],
  ["result of a tool", (writer) => writer.emit(stub({ type: "tool_result", content: [{ text: TEXT }] }))],
])("the output of a turn has no secret: %s", (_, write) => {
  expectRedacted((receive) => {
    const writer = new RedactedWriter(stub({ text: receive, thought: receive, emit: receive, finish: receive }), SECRETS);
    write(writer);
    writer.finish();
  });
});

test.each<[string, (context: AgentContext) => unknown]>([
  ["memory", ({ memory }) => memory.write(TEXT)],
  ["new transcript", ({ transcripts }) => transcripts.create("turn", TEXT)],
  ["continued transcript", ({ transcripts }) => transcripts.append("turn", TEXT)],
  ["settings", (context) => context.settingsChanged(stub({ options: [{ name: TEXT }] }))],
  ["commands", (context) => context.commandsChanged(stub([{ description: TEXT }]))],
  ["title", (context) => context.titleChanged?.(TEXT)],
  ["output of a start", (context) => context.starting(1, TEXT)],
  ["file", (context) => context.keepFile(Buffer.from(TEXT))],
  ["warning", (context) => context.warn(TEXT, stub({ cause: TEXT }))],
])("what an agent stores or reports outside of turns has no secret: %s", (_, report) => {
  expectRedacted((receive) => {
    const reports = { settingsChanged: receive, commandsChanged: receive, titleChanged: receive, starting: receive, warn: receive };
    const stores = { memory: { write: receive }, transcripts: { create: receive, append: receive }, keepFile: receive };
    // The tokens of a sign-in become known only when the agent starts.
    const secrets = new SecretValues([]);
    const context = redactedContext(stub({ ...reports, ...stores }), secrets);
    secrets.add([SECRET]);
    report(context);
  });
});
