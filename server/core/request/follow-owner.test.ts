import { expect, test, vi } from "vitest";
import { OwnedElsewhereError, type Peer, Unreachable } from "../util/gateways.ts";
import { backgroundRetries, followOwner, isMoving } from "./follow-owner.ts";
import { GatewayError } from "./gateway-error.ts";

const PEER: Peer = { id: "other", address: "" };
const ELSEWHERE = new OwnedElsewhereError("key", PEER);
const FAILURE = new GatewayError("CONFLICT", "failed");

test("an operation goes to its owner, and starts here again only after an error that allows it", async () => {
  const run = async (...errors: Error[]) => {
    const steps: string[] = [];
    const step = async (name: string) => {
      steps.push(name);
      const error = errors.shift();
      if (error !== undefined) throw error;
      return "done";
    };
    const policy = { mayRepeat: isMoving, pause: async () => steps.push("pause") };
    const end = await followOwner(
      () => step("here"),
      ({ id }) => step(id),
      policy,
    ).catch(({ message }: Error) => message);
    return [...steps, end].join(" ");
  };
  expect(await run(FAILURE)).toBe("here failed");
  expect(await run(ELSEWHERE)).toBe("here other done");
  expect(await run(ELSEWHERE, FAILURE)).toBe("here other failed");
  expect(await run(ELSEWHERE, new Unreachable(), ELSEWHERE, ELSEWHERE)).toBe("here other pause here other pause here done");
});

test("work in the background is repeated while its owner moves or shuts down, until it is aborted", async () => {
  const ending = new AbortController();
  const policy = backgroundRetries(vi.fn(), ending.signal);
  const errors = [ELSEWHERE, new Unreachable(), new GatewayError("SHUTTING_DOWN", ""), FAILURE, new Error()];
  expect(errors.map((error) => policy.mayRepeat(error))).toEqual([true, true, true, false, false]);
  ending.abort(FAILURE);
  expect(() => policy.mayRepeat(ELSEWHERE)).toThrow(FAILURE);
  await expect(policy.pause(PEER)).rejects.toBe(FAILURE);
});
