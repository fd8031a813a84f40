import { expect, test } from "vitest";
import type { AgentEvent } from "../../agents/runtime/agent-runtime.ts";
import { SandboxReports } from "./sandbox-reports.ts";

test("each turn shows a rejected host once, and only the first five, including those from before it", () => {
  let shown: AgentEvent[] | undefined;
  const reports = new SandboxReports(
    () => shown && { emit: (event) => void shown?.push(event) },
    () => expect.unreachable(),
  );
  const reject = (hosts: string) => {
    for (const host of hosts) reports.report({ type: "agent.notice", severity: "warning", title: "", code: "HOST_NOT_PERMITTED", host });
  };
  const turn = (hosts: string) => {
    shown = [];
    reports.flush();
    reject(hosts);
    const seen = shown.map((event) => ("host" in event ? event.host : "+")).join("");
    shown = undefined;
    return seen;
  };

  expect(turn("aab")).toBe("ab");
  reject("a".repeat(50));
  expect(turn("abcdefgha")).toBe("abcde+");
  expect(turn("h")).toBe("h");
});

test("a failed start names the host that was rejected, and the next start does not inherit it", () => {
  const reports = new SandboxReports(
    () => undefined,
    () => expect.unreachable(),
  );
  const failure = { code: "AGENT_UNAVAILABLE", message: "x".repeat(500) } as const;
  reports.report({ type: "agent.notice", severity: "warning", title: "A.", description: "B.", code: "HOST_NOT_PERMITTED", host: "a" });
  expect(reports.explainStart(failure).message).toBe(`${"x".repeat(493)}… A. B.`);
  expect(reports.explainStart(failure)).toEqual(failure);
  expect(reports.takeHeld()).toEqual([]);
  reports.withhold({ type: "agent.notice", severity: "warning", title: "C.", description: "D.", code: "HOST_NOT_PERMITTED", host: "c" });
  expect(reports.takeHeld()).toEqual([]);
  expect(reports.explainStart(failure).message).toMatch(/… C\. D\.$/);
});

test("a withheld host is shown only on request, and only in its own turn", () => {
  const shown: AgentEvent[] = [];
  const reports = new SandboxReports(
    () => ({ emit: (event) => void shown.push(event) }),
    () => expect.unreachable(),
  );
  const notice = { type: "agent.notice", severity: "warning", title: "", code: "HOST_NOT_PERMITTED", host: "a" } as const;
  reports.withhold(notice);
  reports.flush();
  reports.showWithheld();
  reports.withhold(notice);
  expect(shown).toEqual([]);
  reports.showWithheld();
  expect(shown).toEqual([notice]);
});

test("a failed connection in the output of a command is explained once, if the sandbox hides the user's services", () => {
  const shown: AgentEvent[] = [];
  const reports = new SandboxReports(
    () => ({ emit: (event) => void shown.push(event) }),
    () => expect.unreachable(),
  );
  const print = (data: string) => reports.observe({ type: "terminal.stream", terminalId: "one", stream: "stderr", data });
  print("connect ECONNREFUSED 127.0.0.1:5432");
  reports.explainsLoopback = true;
  print("3 tests passed");
  expect(shown).toEqual([]);
  print("port 5432 failed: Connection refused");
  print("connect ECONNREFUSED 127.0.0.1:5432");
  expect(shown).toMatchObject([{ description: expect.stringContaining("--no-sandbox") }]);
});
