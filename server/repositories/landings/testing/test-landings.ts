import { tmpdir } from "node:os";
import { expect } from "vitest";
import type { AcpAgent, Landing, LandingPage, LandingState, NewLanding } from "../../../../generated/gateway/types.ts";
import { AgentCatalogue } from "../../../agents/catalogue.ts";
import { SHELL_AGENT } from "../../../agents/sandbox/testing/shell-agent-entry.ts";
import { createRepository } from "../../../test/fixtures/git-repository.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { comparisonClient, PATIENT } from "../../comparisons/testing/test-comparisons.ts";

export const TEST_COMMAND = 'for file in tests/*.sh; do sh -ec "for lib in lib/*.sh; do . ./\\$lib; done; . $file" || exit 1; done';
export const SHOP = { "lib/fee.sh": "fee() { echo 5; }\n", "tests/fee.sh": '[ "$(fee)" = 5 ]\n', "notes.txt": "Notes\n" };
/** Each of these two passes alone. Together they fail, until `USE_NEW_NAME`. */
export const RENAME = "sed -i s/fee/price/ lib/fee.sh tests/fee.sh";
export const ADD_CALLER = `echo 'invoice() { fee; }' > lib/invoice.sh; echo '[ "$(invoice)" = 5 ]' > tests/invoice.sh`;
export const USE_NEW_NAME = "sed -i s/fee/price/ lib/invoice.sh";

/**
 * `author` runs its prompt in a shell. For a repair, it runs the script that `work` has given it, which gets `$PROMPT`.
 *
 * `reviewer` runs the repository's `review.sh`.
 */
export function landingAgents(fields: Partial<AcpAgent> = {}): Record<string, AcpAgent> {
  const SCRIPT = 'case $PROMPT in *"the gateway is landing it"*) sh .git/repair.sh;; *) eval "$PROMPT";; esac';
  const agent = (script: string) => ({ ...SHELL_AGENT, ...fields, env: { SCRIPT: script, LOADS_SESSION: "1" } });
  return { author: agent(SCRIPT), reviewer: agent("sh review.sh") };
}

export function landingClient(gateway: { readonly url: string }, token?: string) {
  const { call, post, events } = comparisonClient(gateway, token);
  const latest = async (sessionId: string) => (await call<LandingPage>("GET", `/landings?sessionId=${sessionId}`)).items[0] as Landing;
  const act = async (sessionId: string, action: string, body?: object) =>
    call<Landing>("POST", `/sessions/${sessionId}/landings/${(await latest(sessionId)).id}/${action}`, body);
  return {
    ...{ call, post, events, latest },
    /** Returns the ID of a session in which `author` has run a script. */
    async work(repositoryId: string, script: string, repair = "true"): Promise<string> {
      const { id } = await post("/sessions", { agentType: "author", source: { repositoryId } });
      await post("/turns", { sessionId: id, text: `${script}\ncat > .git/repair.sh <<'END'\n${repair}\nEND` });
      return id;
    },
    /** Returns the ID of a session whose landing lets `author` run a script, and `reviewer` read the result. */
    async task(repositoryId: string, script: string, body: NewLanding = {}, repair = "true"): Promise<string> {
      const { id } = await post("/sessions", { agentType: "author", source: { repositoryId } });
      const task = `${script}\ncat > .git/repair.sh <<'END'\n${repair}\nEND\nexit 0`;
      await post(`/sessions/${id}/landings`, { task, ...(!body.skipReview && { reviewer: "reviewer" }), ...body });
      return id;
    },
    land: (sessionId: string, body: NewLanding = {}) =>
      post<Landing>(`/sessions/${sessionId}/landings`, { commitMessage: "Work", ...body }),
    approve: (sessionId: string, body: object = {}) => act(sessionId, "approve", body),
    reject: (sessionId: string, comment: string) => act(sessionId, "reject", { comment }),
    askReviewer: (sessionId: string, reviewer = "reviewer") => act(sessionId, "review", { reviewer }),
    retry: (sessionId: string) => act(sessionId, "retry"),
    stop: (sessionId: string) => act(sessionId, "stop"),
    /** Waits until the latest landing of a session has one of some states; by default until it needs no further step. */
    async until(
      sessionId: string,
      states: readonly LandingState[] = ["landed", "held", "ready", "stopped"],
      options = PATIENT,
    ): Promise<Landing> {
      let last!: Landing;
      const read = async () => {
        last = await latest(sessionId);
        return states.includes(last.state) || JSON.stringify(last);
      };
      await expect.poll(read, options).toBe(true);
      return last;
    },
  };
}

/** Returns a client of a new gateway, which has a folder as its repository. @param settings of the repository */
export async function startLanding(files: Record<string, string> = SHOP, settings: object = {}, agents: Partial<AcpAgent> = {}) {
  const catalogue = new AgentCatalogue(landingAgents({ outlivesGateway: false, ...agents }));
  const gateway = await startTestGateway({ catalogue, config: { repositoryRoots: [{ tenantId: null, path: tmpdir() }] } });
  const [api, folder] = [landingClient(gateway), await createRepository(files)];
  const { id: repositoryId } = await api.post("/repositories", {
    kind: "folder",
    location: folder,
    testCommand: TEST_COMMAND,
    ...settings,
  });
  const task = (script: string, body?: NewLanding, repair?: string) => api.task(repositoryId, script, body, repair);
  return { ...api, gateway, folder, repositoryId, task, work: (script: string, repair?: string) => api.work(repositoryId, script, repair) };
}
