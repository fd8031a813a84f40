import { expect, test } from "vitest";
import type { SessionOption } from "../generated/types.ts";
import { distinctOptions } from "./distinct-options.ts";

const modes = { currentModeId: "ask", available: [{ modeId: "ask", name: "Ask" }] };

function modeOption(value: string): SessionOption {
  return { optionId: value, name: "Mode", category: "mode", kind: "select", value, choices: [{ value, name: value }] };
}

test("only an option that repeats the modes is omitted", () => {
  const options = [modeOption("ask"), modeOption("pair")];
  expect(distinctOptions({ modes, options })).toEqual([modeOption("pair")]);
  expect(distinctOptions({ modes: null, options })).toEqual(options);
});
