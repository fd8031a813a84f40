import { expect, test } from "vitest";
import type { Comparison } from "#sdk";
import { findSide, readAttempt } from "./references.ts";

test("an attempt has an agent, and may have a name, a mode and options", () => {
  expect(readAttempt("codex")).toEqual({ agentType: "codex" });
  expect(readAttempt("codex,name=Fast, cheap,mode=auto,model=a=b,web=false")).toEqual({
    agentType: "codex",
    name: "Fast, cheap",
    settings: { modeId: "auto", options: { model: "a=b", web: false } },
  });
});

test.each(["", "claude,codex", "model=opus"])("%j is no attempt", (text) => {
  expect(() => readAttempt(text)).toThrow("--agent must have the form");
});

test("a letter takes precedence over a name, and an ambiguous name is rejected", () => {
  const attempts = ["b", "twin", "twin", "last"].map((name, index) => ({ name, sessionId: `abc${index}-0` }));
  const find = (text: string) => findSide({ attempts } as Comparison, text);
  expect(["base", "b", "ABC2", "last"].map(find)).toEqual(["base", "abc1-0", "abc2-0", "abc3-0"]);
  expect(() => find("twin")).toThrow("several attempts");
  expect(() => find("E")).toThrow("A b, B twin, C twin, D last");
});
