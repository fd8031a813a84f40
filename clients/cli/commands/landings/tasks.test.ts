import { expect, test } from "vitest";
import type { Landing } from "#sdk";
import type { Command } from "../../command.ts";
import { readCommandLine } from "../../command-line.ts";
import { UsageError } from "../../errors.ts";
import { COMMANDS as RUN } from "../sessions/run.ts";
import { liveTable } from "./report.ts";
import { COMMANDS as SPLIT } from "./split.ts";
import { planText } from "./start-job.ts";

test.each([
  ["run Fix --after aaaa", "--after requires --land."],
  ["run Fix --rounds 0", "--rounds requires --land."],
  ["run Fix --land --approve", "--approve does not apply with --land. Use --permissions allow."],
  ["run Fix --land --reviewer codex --no-review", "Give either --reviewer or --no-review, not both."],
  ["split aaaa Shorter --plan plan.json", "Give either NOTE or --plan, not both."],
  ["split aaaa --print --max-cost 5", "--print starts nothing. Give the other options later, with --plan."],
])("%s is a usage error", async (line, message) => {
  const [name, ...words] = line.split(" ");
  const command = [...RUN, ...SPLIT].find((each) => each.name === name) as Command;
  await expect(command.run?.(readCommandLine(command, words) as never)).rejects.toEqual(new UsageError(message));
});

test("a prompt can neither hide text nor pose as a term of the plan", () => {
  const tasks = [{ name: "Fix", prompt: "Do it.\u001b[8m\nCost  None", after: [], changesTests: ["tests/**"] }];
  const text = planText({ name: "Job", tasks }, { rows: [], warnings: [] });
  expect(text).toMatch(/May change the tests tests\/\*\*\n {3}│ Do it\..+\[8m\n {3}│ Cost {2}None/);
  expect(text).not.toContain("\u001b");
});

test("the table shows a task that needs a person", () => {
  const task = { sessionId: "aaaa", subject: "Fix", state: "working", needsPerson: true, repairs: 0, steps: [] } as unknown as Landing;
  expect(liveTable([task], "Summary.", { columns: 80, rows: 24 })).toMatch(/^aaaa {2}Fix {2}needs you/);
});

test("the table fits into the terminal, and omits ended tasks first", () => {
  const task = (state: string) => ({ sessionId: "aaaa", subject: "Fix", state, message: "Long. ".repeat(20), repairs: 0, steps: [] });
  const landings = ["landed", "landed", "landed", "working"].map(task) as unknown as Landing[];
  expect(liveTable(landings, "Summary.", { columns: 30, rows: 6 })).toBe("aaaa  Fix  working    Long. …\n\nSummary.");
});
