import { expect, test, vi } from "vitest";
import type { Fields } from "../../../core/util/objects.ts";
import { LoggedSubagents } from "./logged-subagents.ts";

function start(own: string | null = "ses_own") {
  const response = Promise.withResolvers<void>();
  const resume = vi.fn(() => response.promise);
  const updates: Fields[] = [];
  const subagents = new LoggedSubagents({ sessionId: () => own, resume, update: (update) => updates.push(update) });
  const log = (message: string) => subagents.read(`timestamp=2027-01-01T00:00:00.000Z level=INFO run=7ed2142a message=${message}`);
  const notices = () => updates.filter(({ sessionUpdate }) => sessionUpdate === "notice");
  return { subagents, response, resume, updates, log, notices };
}

test("the session of a new or continued sub-agent is announced for each task, and opened once", () => {
  const { log, resume, updates } = start();
  log("created id=ses_new slug=calm");
  for (const id of ["ses_own", "ses_new", "ses_former"]) for (const step of [0, 1]) log(`loop session.id=${id} step=${step}`);
  expect(resume.mock.calls).toEqual([["ses_new"], ["ses_former"]]);
  expect(updates.map(({ sessionId }) => sessionId)).toEqual(["ses_new", "ses_new", "ses_former"]);
});

test("neither a quoted command nor the agent's own new session is a sub-agent, and other output is not taken", () => {
  const [open, opening] = [start(), start(null)];
  expect(open.log('evaluated pattern="echo message=created id=ses_other "')).toBe(true);
  expect(opening.log("created id=ses_own slug=calm")).toBe(true);
  expect(open.subagents.read("Error: out of memory")).toBe(false);
  expect([open.updates, opening.updates]).toEqual([[], []]);
});

test("a request causes a warning only while a session is being opened", async () => {
  const { log, response, notices } = start();
  log("created id=ses_new slug=calm");
  log("asking id=per_1 permission=bash");
  expect(notices()).toHaveLength(1);
  response.resolve();
  await response.promise;
  log("asking id=per_2 permission=bash");
  expect(notices()).toHaveLength(1);
});

test("a session that cannot be opened causes a warning, and its next task tries again", async () => {
  const { log, response, resume, notices } = start();
  log("created id=ses_new slug=calm");
  response.reject(new Error("Method not found"));
  await response.promise.catch(() => undefined);
  expect(notices()).toHaveLength(1);
  log("loop session.id=ses_new step=0");
  expect(resume).toHaveBeenCalledTimes(2);
});
