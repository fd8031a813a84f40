import { methods } from "@agentclientprotocol/sdk";
import { expect, test } from "vitest";
import { prompt, scriptedSession } from "../transports/acp/testing/acp-gateway.ts";

test("on every surface the next turn runs when the stopped one has ended, though the agent takes its time", async () => {
  const { agents, gateway, editor, sessionId } = await scriptedSession();
  const client = await gateway.connect();
  await client.join(sessionId);
  const url = `${gateway.url}/api/v1/sessions/${sessionId}`;
  const surfaces: Record<string, { run: (text: string) => Promise<unknown>; stop: () => Promise<unknown> }> = {
    "/ws": {
      run: (text) => client.request({ type: "run_turn", sessionId, text }, "ack"),
      stop: () => client.request({ type: "stop_turn", sessionId }, "ack"),
    },
    "/acp": {
      run: (text) => prompt(editor, sessionId, text),
      stop: () => editor.agent.notify(methods.agent.session.cancel, { sessionId }),
    },
    REST: {
      run: async (text) => {
        const headers = { "Content-Type": "application/json" };
        const { status } = await fetch(`${url}/turns`, { method: "POST", headers, body: JSON.stringify({ text }) });
        expect(status).toBeLessThan(300);
      },
      stop: () => fetch(`${url}/stop`, { method: "POST" }),
    },
  };
  for (const [name, { run, stop }] of Object.entries(surfaces)) {
    const first = run(`${name} first`);
    const stopped = await agents.next({ ignoresCancel: true });
    const stopping = stop();
    // Requests may overtake each other; what comes on one socket may not.
    if (name === "REST") await stopping;
    const second = run(`${name} second`);
    await stopped.cancelled;
    await stopping;
    stopped.complete();
    const next = await agents.next();
    expect(next.input.text).toBe(`${name} second`);
    next.complete();
    await Promise.all([first, second]);
    await client.next("turn_complete");
    await client.next("session_state", ({ status }) => status === "ready");
  }
  const ends = client.eventsOf(sessionId).flatMap(({ type }) => (type === "turn_stopped" || type === "turn_complete" ? [type] : []));
  expect(ends).toEqual(Object.keys(surfaces).flatMap(() => ["turn_stopped", "turn_complete"]));
});

test("a prompt runs behind one that was cancelled before its turn was accepted", async () => {
  const { agents, editor, sessionId } = await scriptedSession();
  const first = prompt(editor, sessionId, "first");
  await editor.agent.notify(methods.agent.session.cancel, { sessionId });
  const second = prompt(editor, sessionId, "second");
  const turn = await agents.next();
  // The cancelled turn may have reached the agent before it was stopped.
  (turn.input.text === "second" ? turn : await agents.next()).complete();
  expect(await first).toMatchObject({ stopReason: "cancelled" });
  expect(await second).toMatchObject({ stopReason: "end_turn" });
});
