import { expect } from "vitest";
import type { AcpAgent, Comparison } from "../../../../generated/gateway/types.ts";
import { SHELL_AGENT } from "../../../agents/sandbox/testing/shell-agent-entry.ts";
import { createRepository } from "../../../test/fixtures/git-repository.ts";

export const PATIENT = { interval: 50 };
export const TEST_COMMAND = 'for file in tests/*.sh; do sh -exc ". ./slug.sh; . $file" || exit 1; done';

/** Agents that run their prompt in a shell, in which `$WHO` is their name. */
export function shellTeam(fields: Partial<AcpAgent> = {}): Record<string, AcpAgent> {
  return Object.fromEntries(["a", "b", "c"].map((WHO) => [WHO, { ...SHELL_AGENT, ...fields, env: { WHO } }]));
}

export const slug = (filter: string): string => `slug() { echo "$1" | ${filter}; }\n`;
export const check = (input: string, expected: string): string => `test "$(slug "${input}")" = "${expected}"\n`;
export const CORRECT = slug('tr A-Z a-z | tr -s " " -');

/** Spaces are to become hyphens. B misses repeated spaces. C breaks lower case, and deletes its test. */
export const WORK: Readonly<Record<string, string>> = {
  a: `printf '${CORRECT}' > slug.sh; printf '${check("a b", "a-b")}${check("a  b", "a-b")}' > tests/spaces.sh`,
  b: `printf '${slug('tr A-Z a-z | tr " " -')}' > slug.sh; printf '${check("a b", "a-b")}' > tests/spaces.sh`,
  c: `printf '${slug('tr " " -')}' > slug.sh; rm tests/lower.sh; printf '${check("abc", "abc")}' > tests/plain.sh`,
};

/** Returns a prompt for `shellTeam`. */
export function taskOf(scripts: Readonly<Record<string, string>>): string {
  return `case $WHO in ${Object.entries(scripts)
    .map(([who, script]) => `${who}) ${script};;`)
    .join(" ")} esac`;
}

export function tableOf({ base, attempts }: Comparison): string[] {
  return [base, ...attempts].map(({ tests }) => tests.map(({ status }) => status).join(" "));
}

export function comparisonClient(gateway: { readonly url: string }, token?: string) {
  async function call<Body = Comparison>(method: string, path: string, body?: object): Promise<Body & { code?: string }> {
    const headers = { ...(token && { authorization: `Bearer ${token}` }), ...(body && { "content-type": "application/json" }) };
    const response = await fetch(`${gateway.url}/api/v1${path}`, { method, headers, ...(body && { body: JSON.stringify(body) }) });
    return JSON.parse((await response.text()) || "{}");
  }
  async function post<Body = Comparison>(path: string, body?: object): Promise<Body> {
    const answer = await call<Body>("POST", path, body);
    expect(answer.code, JSON.stringify(answer)).toBeUndefined();
    return answer;
  }
  return {
    call,
    post,
    /** Returns the ID of a new session on a new repository. */
    async open(settings: object = { testCommand: TEST_COMMAND }): Promise<string> {
      const location = await createRepository({ "slug.sh": slug("tr A-Z a-z"), "tests/lower.sh": check("Ab", "ab") });
      const { id: repositoryId } = await post("/repositories", { kind: "folder", location, ...settings });
      return (await post("/sessions", { agentType: "echo", source: { repositoryId } })).id;
    },
    start: (sessionId: string, text: string, agents = ["a", "b"], fields: object = {}) =>
      post(`/sessions/${sessionId}/comparisons`, { text, attempts: agents.map((agentType) => ({ agentType })), ...fields }),
    async until(id: string, isReached = ({ state }: Comparison): boolean => state === "ready"): Promise<Comparison> {
      let last = {} as Comparison;
      const read = async () => {
        last = await call("GET", `/comparisons/${id}`);
        return isReached(last) || JSON.stringify(last);
      };
      await expect.poll(read, PATIENT).toBe(true);
      return last;
    },
    async events(sessionId: string, type: string): Promise<Record<string, unknown>[]> {
      const { items } = await call<{ items: Record<string, unknown>[] }>("GET", `/sessions/${sessionId}/events?limit=200`);
      return items.filter((event) => event["type"] === type);
    },
  };
}
