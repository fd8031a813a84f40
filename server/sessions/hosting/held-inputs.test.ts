import { expect, test } from "vitest";
import type { Input } from "../state/session-machine.ts";
import { HeldInputs } from "./held-inputs.ts";
import { inputMessage } from "./host-protocol.ts";

const input = (text = ""): Input => ({ kind: "update", event: { type: "text_delta", turnId: "t", text } });

function held() {
  const sent: number[] = [];
  return { sent, inputs: new HeldInputs((n) => sent.push(n)) };
}

test("an input is serialized once, also if a new gateway gets it again", () => {
  const sent: unknown[] = [];
  const inputs = new HeldInputs((n, json) => sent.push(JSON.parse(inputMessage("s", n, json))));
  let serialized = 0;
  inputs.add(Object.assign(input(), { toJSON: () => input(`"${++serialized}"\n`) }));
  inputs.resume(0);
  const message = { type: "input", sessionId: "s", n: 1, input: input('"1"\n') };
  expect(sent).toEqual([message, message]);
});

test("a new gateway is sent what its log does not contain, in order", () => {
  const { sent, inputs } = held();
  for (let n = 1; n <= 6; n++) inputs.add(input());
  inputs.taken({ first: 1, n: 2, seq: 8 });
  inputs.committed(2);
  inputs.taken({ first: 3, n: 4, seq: 12 });
  // The connection was full, and another event came first.
  inputs.taken({ first: 5, n: 5, seq: 14 });
  inputs.taken({ first: 5, n: 5, seq: 15 });
  sent.length = 0;
  // The former gateway had appended event 16, but was killed before it was committed.
  inputs.resume(15);
  expect(sent).toEqual([5, 6]);
  expect(inputs.committedSeq).toBe(4);
  sent.length = 0;
  // The next one was killed before it had appended anything.
  inputs.resume(15);
  expect(sent).toEqual([5, 6]);
  inputs.taken({ first: 5, n: 6, seq: 15 });
  inputs.committed(6);
  expect(inputs.isEmpty).toBe(true);
});

test("an agent waits for commits while there is a gateway, and only beyond 16 MiB while there is none", async () => {
  const { inputs } = held();
  inputs.add(input());
  let isCommitted = false;
  const committed = inputs.whenCommitted(1).then(() => {
    isCommitted = true;
  });
  await new Promise(setImmediate);
  expect(isCommitted).toBe(false);
  inputs.detach();
  await committed;
  inputs.add(input("x".repeat(16 * 1024 * 1024)));
  expect(inputs.committedSeq).toBe(0);
  inputs.resume(0);
  const next = inputs.whenCommitted(2);
  inputs.taken({ first: 1, n: 2, seq: 0 });
  inputs.committed(2);
  await next;
  expect(inputs.committedSeq).toBe(2);
});

test("what an agent says that no gateway needs is not held, and the next agent is heard", () => {
  const { sent, inputs } = held();
  inputs.add(input());
  inputs.detach();
  inputs.discard();
  inputs.add(input());
  expect(inputs.isEmpty).toBe(true);
  inputs.start();
  inputs.add(input());
  expect(sent).toHaveLength(2);
  expect(inputs.isEmpty).toBe(false);
});
