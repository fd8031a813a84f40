import { Readable, Writable } from "node:stream";
import { agent, methods, ndJsonStream, PROTOCOL_VERSION } from "@agentclientprotocol/sdk";

/* An agent that needs no language model: it answers from a list. */

const ANSWERS: readonly (readonly [RegExp, string])[] = [
  [/deliver|ship|arrive|order/i, "Delivery takes two working days, and it is free."],
  [/return|refund|money back/i, "You can return anything within 30 days. We pay for the parcel."],
  [/repair|broken|flat|brake|fix/i, "Bring your bike by, no appointment needed. Most repairs take three days."],
  [/open|hours|close/i, "We are open Monday to Saturday, from 9 to 18."],
  [/thank/i, "You are welcome. Have a good ride!"],
];
const OTHERWISE = "I can help with delivery, returns, repairs and opening hours. Which one is it?";

/** Answers the events at the end of a prompt, each of which is a line of JSON. */
function answerTo(prompt: string): string {
  const events = prompt.split("\n").filter((line) => line.startsWith('{"event":'));
  const asked = events.map((line) => (JSON.parse(line) as { data?: { text?: string } }).data?.text).join(" ");
  const found = ANSWERS.filter(([topic]) => topic.test(asked)).map(([, answer]) => answer);
  return found.join("\n") || OTHERWISE;
}

agent({ name: "faq-agent" })
  .onRequest(methods.agent.initialize, () => ({ protocolVersion: PROTOCOL_VERSION }))
  .onRequest(methods.agent.session.new, () => ({ sessionId: crypto.randomUUID() }))
  .onRequest(methods.agent.session.prompt, async ({ params: { sessionId, prompt }, client }) => {
    const last = prompt.findLast((block) => block.type === "text");
    const content = { type: "text", text: answerTo(last?.text ?? "") } as const;
    await client.notify(methods.client.session.update, { sessionId, update: { sessionUpdate: "agent_message_chunk", content } });
    return { stopReason: "end_turn" };
  })
  .connect(ndJsonStream(Writable.toWeb(process.stdout), Readable.toWeb(process.stdin) as ReadableStream<Uint8Array>));
