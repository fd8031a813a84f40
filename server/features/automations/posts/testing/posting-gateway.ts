import { expect } from "vitest";
import type { Automation, GithubPost, GithubResults, RecordedRun } from "../../../../../generated/gateway/types.ts";
import { GITHUB_TOKEN, MockGithub } from "../../../../repositories/hosts/github/testing/mock-github.ts";
import { MockThreads } from "../../../../repositories/hosts/github/testing/mock-github-threads.ts";

export const PATIENT = { interval: 50 };

/** Connects a gateway to a mock of GitHub. @param token of the member who acts; none in dev mode */
export async function withGithub(gateway: { readonly url: string }, token?: string) {
  const github = await MockGithub.start();
  const threads = new MockThreads(github);
  async function api<Body>(method: string, path: string, body?: object): Promise<Body> {
    const headers = { ...(token && { authorization: `Bearer ${token}` }), ...(body && { "content-type": "application/json" }) };
    const response = await fetch(`${gateway.url}/api/v1${path}`, { method, headers, ...(body && { body: JSON.stringify(body) }) });
    return (await response.json()) as Body;
  }
  expect(await api("PUT", "/integrations/github", { token: GITHUB_TOKEN, url: github.apiUrl })).toMatchObject({ connected: true });
  const runsOf = async (id: string) => (await api<{ items: RecordedRun[] }>("GET", `/automations/${id}/runs?limit=100`)).items;
  return {
    ...{ github, threads, api, runsOf },
    /** Creates an automation that the webhook of the mock starts. Its agent repeats the text of the issue. */
    async automate(results: GithubResults, fields: object = {}): Promise<string> {
      const trigger = { triggers: [{ type: "webhook", scheme: "github" }], webhookSecret: "secret" };
      const work = "steps" in fields ? {} : { prompt: "{{body.issue.body}}" };
      const created = await api<Automation>("POST", "/automations", { name: "Triage", ...work, ...trigger, github: results, ...fields });
      expect(created).toMatchObject({ github: results });
      threads.hook = { url: created.webhookUrl ?? "", secret: "secret" };
      return created.id;
    },
    /** Waits until the result of the newest run has these fields, and returns the run. */
    async outcome(id: string, expected: Partial<Record<keyof GithubPost, unknown>>): Promise<RecordedRun> {
      await expect.poll(async () => (await runsOf(id))[0], PATIENT).toMatchObject({ status: "succeeded", github: expected });
      return (await runsOf(id))[0] as RecordedRun;
    },
  };
}
