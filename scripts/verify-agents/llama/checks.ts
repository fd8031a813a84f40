import assert from "node:assert/strict";
import type { JoinedSession, TurnOptions } from "../../../clients/typescript/src/index.ts";
import { PNG } from "../checks/turns.ts";
import { completionOf } from "../rig/scripted-session.ts";
import { CONTEXT_TOKENS, type LlamaRig } from "./llama-rig.ts";

const QUESTION = "What is the capital of France?";
/** About 100 tokens. */
const PARAGRAPH = "The quick brown fox jumps over the lazy dog. ".repeat(10);

/** Checks of the model agent against llama.cpp, by name. The model always chooses its most likely token. */
export const LLAMA_CHECKS: Readonly<Record<string, (rig: LlamaRig) => Promise<void>>> = {
  async "streams an answer and counts its tokens"(rig) {
    const { end, events } = await run(await rig.createSession("without-tools"), QUESTION);
    assert.match(end.finalText, /Paris/);
    assert(
      events.some(({ type }) => type === "text_delta"),
      "The turn has no text_delta.",
    );
    assert(end.usage.inputTokens > 0 && end.usage.outputTokens > 0, `The turn counts ${JSON.stringify(end.usage)}.`);
  },

  async "calls a tool and uses its result"(rig) {
    const session = await rig.createSession("with-tools", { "notes.txt": "mango" });
    const { end, events } = await run(session, "Read the file notes.txt");
    assert(
      events.some(({ type }) => type === "tool_result"),
      `No tool has a result. The answer is: ${end.finalText}`,
    );
    assert.match(end.finalText, /mango/);
    // The server answers even if it cannot compile the tools, but no longer holds calls to their schemas.
    assert(!(await rig.serverLog()).includes("error parsing grammar"), "The server cannot compile the schemas of the tools.");
  },

  async "reads the conversation from the cache after a restart"(rig) {
    const session = await rig.createSession("without-tools");
    const first = (await run(session, `${PARAGRAPH}${QUESTION}`)).end.usage;
    await rig.gateway.end("SIGTERM");
    await rig.gateway.restart();
    await rig.client.listSessions();
    const { cachedInputTokens = 0 } = (await run(session, "And of Italy?")).end.usage;
    assert(cachedInputTokens >= first.inputTokens, `Only ${cachedInputTokens} of ${first.inputTokens} earlier tokens came from the cache.`);
  },

  async "stop ends the generation"(rig) {
    const session = await rig.createSession("without-limit");
    const turn = await session.runTurn("Continue for ever: 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12,");
    for await (const { type } of turn) if (type === "text_delta") break;
    assert(await rig.isGenerating(), "The answer ended before the stop.");
    await session.stop();
    assert.equal((await turn.ended).type, "turn_stopped");
    // The server has one slot, so this turn would wait for thousands of tokens.
    assert.match((await run(await rig.createSession("without-tools"), QUESTION)).end.finalText, /Paris/);
    assert(!(await rig.isGenerating()), "The server continues.");
  },

  "a rejected image fails only its turn": (rig) =>
    assertFailsAlone(rig, /image input is not supported/, "What is this?", {
      attachments: [{ name: "a.png", mimeType: "image/png", data: PNG }],
    }),

  "a prompt larger than the context fails only its turn": (rig) =>
    assertFailsAlone(rig, /context/, PARAGRAPH.repeat(CONTEXT_TOKENS / 80), {}),

  async "a conversation outgrows the context"(rig) {
    const session = await rig.createSession("without-tools");
    for (let turn = 0; turn < 6; turn++) await run(session, `${PARAGRAPH.repeat(Math.ceil(CONTEXT_TOKENS / 550))}${QUESTION}`);
  },

  async "agents check finds a wrong key"({ rest }) {
    const [right, wrong] = [await rest.agents.check({ agentType: "with-tools" }), await rest.agents.check({ agentType: "wrong-key" })];
    assert(right.body.ready, right.body.message);
    assert.match(wrong.body.message ?? "The agent is ready.", /does not accept the key/);
  },
};

async function run(session: JoinedSession, text: string): ReturnType<typeof completionOf> {
  return completionOf(await session.runTurn(text));
}

/** Asserts that a prompt fails with the server's reason, and that the next one is answered. */
async function assertFailsAlone(rig: LlamaRig, reason: RegExp, text: string, options: TurnOptions): Promise<void> {
  const session = await rig.createSession("without-tools");
  const end = await (await session.runTurn(text, options)).ended;
  assert.match(end.type === "turn_error" ? end.message : end.type, reason);
  assert.match((await run(session, QUESTION)).end.finalText, /Paris/);
}
