import { type BaseEvent, HttpAgent, type Message, type RunAgentParameters, type UserMessage } from "@ag-ui/client";
import type { TestGateway } from "../../../test/fixtures/test-gateway.ts";

/** A page that sends runs as CopilotKit does. Its actions resolve with the messages that it then shows. */
export class TestPage {
  readonly agent: HttpAgent;
  readonly events: BaseEvent[] = [];
  readonly shown = (): string[] => this.agent.messages.map(summary);

  constructor(agent: HttpAgent) {
    this.agent = agent;
    agent.subscribe({ onEvent: ({ event }) => void this.events.push(event) });
  }

  get sessionId(): string | undefined {
    return this.events.findLast(({ type }) => type === "RUN_STARTED")?.metadata?.["sessionId"];
  }

  async run(parameters: RunAgentParameters = {}): Promise<string[]> {
    await this.agent.runAgent({ ...parameters, forwardedProps: { ...parameters.forwardedProps, __copilotkitRequestId: "request" } });
    return this.shown();
  }

  say(content: UserMessage["content"], parameters?: RunAgentParameters): Promise<string[]> {
    this.agent.addMessage({ id: crypto.randomUUID(), role: "user", content });
    return this.run(parameters);
  }

  /** Sets the text of a prompt, and removes the later messages. */
  edit(index: number, content: string, parameters?: RunAgentParameters): Promise<string[]> {
    const { messages } = this.agent;
    this.agent.setMessages([...messages.slice(0, index), { id: messages[index]?.id ?? "", role: "user", content }]);
    return this.run(parameters);
  }

  /** Adds the result of the last tool call. */
  addResult(content: string, error?: string): void {
    const call = this.agent.messages.flatMap((message) => (message.role === "assistant" ? (message.toolCalls ?? []) : [])).at(-1);
    this.agent.addMessage({ id: crypto.randomUUID(), role: "tool", toolCallId: call?.id ?? "", content, ...(error && { error }) });
  }
}

/** Returns the client of a page without any state. @param current returns the gateway, which changes with a restart */
export function httpAgent(current: () => Pick<TestGateway, "request">, path: string, token = "acme~ada"): HttpAgent {
  return new HttpAgent({
    url: path,
    threadId: "thread",
    fetch: (_url, { body, signal }) =>
      current()
        .request("POST", path, { token, body: JSON.parse(String(body)) })
        .then(cutBy(signal)),
  });
}

/** The fixture of the gateway takes no signal. */
function cutBy(signal: AbortSignal | null | undefined): (response: Response) => Response {
  return (response) => new Response(response.body?.pipeThrough(new TransformStream(), signal ? { signal } : {}), response);
}

function summary(message: Message): string {
  const call = message.role === "assistant" ? message.toolCalls?.[0]?.function : undefined;
  const { content } = message;
  const text = Array.isArray(content) ? content.map((part) => (part.type === "text" ? part.text : part.type)).join(" ") : content;
  return `${message.role}: ${call === undefined ? text : call.name + call.arguments}`;
}
