import { expect, test } from "vitest";
import type { z } from "zod";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { GiteaHost } from "./gitea-host.ts";
import { revealedRules, unmetRule } from "./gitea-rules.ts";

const SINCE_26 = ["actions/runs/9/rerun-failed-jobs", "pulls/comments/4/resolve"];

test.each([
  ["1.25.5", ["issues/1/comments"]],
  ["30.0.1+gitea-1.22.0", ["issues/1/comments"]],
  ["1.26.4", [...SINCE_26, "issues/1/comments"]],
  ["28.3.0", [...SINCE_26, "pulls/1/comments/4/replies"]],
])("the version %s is asked only for what it has", async (version, expected) => {
  const comment = { id: 4, body: "Why?", html_url: "https://git.example/page", created_at: "" };
  const branch = { ref: "", label: "", sha: "tip", repo_id: 1 };
  const answers: Record<string, unknown> = {
    version: { version },
    "statuses/tip": [
      { id: 1, context: "test", status: "failure", description: "Has been cancelled", target_url: "/actions/runs/2/jobs/0" },
    ],
    "actions/runs": { workflow_runs: [{ id: 9, html_url: "/actions/runs/2" }] },
    "issues/1/comments": [],
    "pulls/1": { ...comment, number: 1, title: "", state: "open", merged: false, head: branch, base: branch },
    "pulls/1/reviews": [
      { ...comment, state: "COMMENT", official: true, dismissed: false, stale: true, comments_count: 1, commit_id: "", submitted_at: "" },
    ],
    "pulls/1/reviews/4/comments": [{ ...comment, path: "a", diff_hunk: "+a", position: 1, original_position: 0 }],
  };
  const sent: string[] = [];
  const pathOf = (url: string) => new URL(url).pathname.replace(/^\/api\/v1\/(repos\/acme\/shop\/)?/, "");
  const read = async (schema: z.ZodType, ...rest: string[]) => schema.parse(answers[pathOf(rest.at(-1) ?? "")]);
  const change = async (_method: string, url: string) => void sent.push(pathOf(url));
  const host = new GiteaHost(stub({ request: read, list: read, change }), "https://git.example", "acme/shop");
  const [check] = (await host.checks({ commit: "tip" })).checks;
  expect(check).toMatchObject({ state: "skipped", cancelled: true });
  if (check?.rerunKey !== undefined) await host.rerun(check.rerunKey);
  for (const thread of (await host.threads({ number: 1 })).filter(({ lines }) => lines)) {
    if (thread.resolveKey !== undefined) await host.resolve(1, thread.resolveKey);
    await host.reply(1, thread, "Done");
  }
  expect(sent).toEqual(expected);
});

test("the automatic merge is found on a later page of the timeline, also after a page with only comments on lines", async () => {
  const pages = [[{ type: "pull_cancel_scheduled_merge" }], null, [{ type: "pull_scheduled_merge" }], [{ type: "comment" }]];
  // Recent versions send only the first page to a request that names none.
  const request = async (schema: z.ZodType, _method: string, url: string) =>
    schema.parse(pages[Number(new URL(url).searchParams.get("page") ?? 1) - 1] ?? null);
  const host = new GiteaHost(stub({ request }), "https://git.example", "acme/shop");
  expect(await host.hasAutoMerge(1)).toBe(true);
  pages.push([{ type: "pull_cancel_scheduled_merge" }]);
  expect(await host.hasAutoMerge(1)).toBe(false);
  pages.push(...Array.from({ length: 20 }, () => [{ type: "comment" }]));
  await expect(host.hasAutoMerge(1)).rejects.toThrow("too many events");
});

test("a cancelled or missing check does not meet a rule, and neither does an approval that Gitea ignores", () => {
  const rules = {
    ...revealedRules(""),
    user_can_merge: true,
    required_approvals: 2,
    enable_status_check: false,
    status_check_contexts: ["ci / *", "lint"],
  };
  const reviews = [{ stale: true }, { official: false }, { dismissed: true }].map((each) => ({
    state: "APPROVED",
    official: true,
    dismissed: false,
    stale: false,
    ...each,
  }));
  const checks = [
    { name: "ci / test", state: "skipped", cancelled: true },
    { name: "ci / docs", state: "skipped" },
    { name: "other", state: "failed" },
  ] as const;
  const messageWith = (change: object) => unmetRule({ ...rules, ...change }, { checks, reviews, isBehind: true }).message;
  expect(messageWith({ enable_status_check: true })).toBe(
    "It needs an approval. Required checks have not passed. Cancelled: ci / test. These have not started, or the token cannot see them: lint.",
  );
  expect([{}, { ignore_stale_approvals: true }, { required_approvals: 1 }].map(messageWith)).toEqual([
    "It needs an approval.",
    "It needs 2 more approvals.",
    undefined,
  ]);
  expect(messageWith({ user_can_merge: false })).toContain("may not merge");
});
