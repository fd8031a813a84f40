import type { AgentInstance, TurnInput, TurnOutput } from "../../../server/agents/runtime/agent-runtime.ts";
import type { TurnOutcome } from "../../../server/agents/runtime/turn-outcome.ts";

/** Prompt of the agent `writer`. */
export interface WritingOrder {
  /** Number of tokens to write. */
  tokens?: number;
  /** Number of tool calls to make, each with a text: 5 events. */
  calls?: number;
}

const PARAGRAPH = `## The next step

The function \`retry\` waits **as long as** the server says, and [RFC 9110](https://example.com) names two formats: seconds and a date.

- It reads the header first.
- Without one, it waits twice as long as before.

`;
const CODE = `\`\`\`ts
export async function retry(send: () => Promise<Response>): Promise<Response> {
  for (let attempt = 0; ; attempt++) {
    const response = await send();
    if (response.ok || attempt === 5) return response;
    await sleep(100 * 2 ** attempt);
  }
}
\`\`\`

`;
const TOKENS = (PARAGRAPH + PARAGRAPH + CODE).match(/\s*\S{1,5}|\s+$/g) ?? [];

/** An agent that writes as models do: Markdown in small pieces, or texts and tool calls in turn. */
export class WritingAgent implements AgentInstance {
  readonly exited = new Promise<null>(() => undefined);
  #calls = 0;

  async prompt({ text }: TurnInput, output: TurnOutput): Promise<TurnOutcome> {
    const { tokens = 0, calls = 0 } = JSON.parse(text) as WritingOrder;
    for (let call = 0; call < calls; call++) {
      this.#call(output);
      if (call % 100 === 99) await output.ready();
    }
    for (let written = 0; written < tokens; written++) output.text(TOKENS[written % TOKENS.length] ?? "");
    await output.ready();
    return { kind: "complete", stopReason: "end_turn" };
  }

  #call(output: TurnOutput): void {
    const toolCallId = `call-${++this.#calls}`;
    const terminalId = `terminal-${this.#calls}`;
    output.text(`Test ${this.#calls} fails, so that \`retry\` needs *another* look.\n\n`);
    output.emit({ type: "tool_call_start", toolCallId, toolName: "run", title: `npx vitest run ${this.#calls}`, kind: "execute" });
    output.emit({ type: "tool_call", toolCallId, toolName: "run", input: { command: `npx vitest run ${this.#calls}` } });
    output.emit({ type: "terminal.stream", terminalId, stream: "stdout", data: "✓ waits as long as the server says\n✓ gives up\n" });
    const content = [{ type: "terminal" as const, terminalId }];
    output.emit({ type: "tool_result", toolCallId, output: null, content, durationMs: 12 });
  }

  cancel(): void {}
  steer(): boolean {
    return true;
  }
  async close(): Promise<void> {}
  async kill(): Promise<void> {}
}
