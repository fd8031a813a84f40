import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { EncryptedColumn, Module, ModuleContext } from "../../core/modules/module.ts";
import type { People } from "../../identity/people/people-module.ts";
import type { landingsModule } from "../../repositories/landings/landings-module.ts";
import type { RepositoryRegistry } from "../../repositories/registration.ts";
import type { reviewsModule } from "../../repositories/reviews/reviews-module.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";
import type { Settings } from "../settings/settings-module.ts";
import { AutomationRunsOperations } from "./automation-runs-operations.ts";
import { AutomationStore } from "./automation-store.ts";
import { Automations } from "./automations.ts";
import { AutomationsOperations } from "./automations-operations.ts";
import { landRuns } from "./land-run.ts";
import { withReleases } from "./limits/admit-run.ts";
import { LimitStore } from "./limits/limit-store.ts";
import { runJob } from "./run-job.ts";
import { RunStore } from "./run-store.ts";
import { AutomationRunStepsOperations } from "./steps/automation-run-steps-operations.ts";
import { Decisions } from "./steps/decisions.ts";
import { StepStore } from "./steps/step-store.ts";
import { stopJob, withStops } from "./stop-job.ts";
import { entryReader } from "./triggers/entry-reader.ts";
import { fireJob } from "./triggers/fire-job.ts";
import { SealedWebhooks } from "./triggers/webhook-secrets.ts";
import { AgentTurns } from "./turns/agent-turns.ts";
import { reviewRuns } from "./turns/review-run.ts";

export const AUTOMATION_SECRETS: EncryptedColumn = { table: "automations", column: "secrets", path: "automations", names: "id" };

interface Needs {
  readonly sessions: Sessions;
  readonly people: People;
  readonly settings: Settings;
  readonly repositories: { readonly registry: RepositoryRegistry };
  readonly reviews: ReturnType<typeof reviewsModule>;
  readonly landings: ReturnType<typeof landingsModule>;
}

export function automationsModule(context: ModuleContext, needs: Needs) {
  const { storage, gateways, secrets, logger, now } = context;
  const { directory, broadcaster, catalogues, owners, sessions, turns, background, sandboxPolicy } = needs.sessions;
  const { members } = needs.people;
  const { defaultAgent, hasProject } = needs.settings;
  const agents = new AgentTurns({ ...context, owners, turns, broadcaster, members, sessions, background, hasProject });
  const decisions = new Decisions();
  if (gateways.isCluster) decisions.follow(storage);
  const stores = {
    storage,
    automations: new AutomationStore(storage),
    runs: new RunStore(storage),
    steps: new StepStore(storage),
    limitStore: new LimitStore(storage),
    decisions,
    webhooks: new SealedWebhooks(secrets),
    now,
  };
  const automations = new Automations({ ...stores, directory });
  const reader = withReleases(entryReader({ ...stores, broadcaster, members }), stores);
  const checkAgent = async (agentType: string, tenantId: string) => (await catalogues.of(tenantId, agentType)).check(agentType);
  const landRun = landRuns(needs.landings, stores.automations, stores.runs);
  return {
    automations,
    agentTurns: agents,
    operations: {
      automations: new AutomationsOperations({
        ...stores,
        checkAgent,
        catalogues,
        sandboxPolicy,
        defaultAgent,
        hasProject,
        repositories: needs.repositories.registry.store,
      }),
      automationRuns: new AutomationRunsOperations({ ...stores, activity: needs.sessions.activity }),
      automationRunSteps: new AutomationRunStepsOperations(stores),
    },
    // A single gateway needs `stopJob` too, as its data may come from a cluster.
    jobs: [
      fireJob(stores.automations, now),
      runJob({
        ...stores,
        agents,
        landRun,
        reviewRun: reviewRuns(needs.reviews.parts, needs.reviews.service),
        background,
        members,
        logger,
      }),
      stopJob(storage, background),
    ],
    readers: [gateways.isCluster ? withStops(reader) : reader],
    encryptedColumns: [AUTOMATION_SECRETS],
    auditNames: [{ prefix: "automations/", table: "automations", id: "id", name: "name" }],
    dependents: async (tenantId) =>
      (await stores.automations.list(tenantId, Number.MAX_SAFE_INTEGER, LIMITS.automations)).map(({ name, definition }) => {
        const { agentType, projectId, review, steps = [], policy } = definition;
        const agent = [agentType, policy?.land?.reviewer, ...steps.flatMap((step) => ("agentType" in step ? step.agentType : []))];
        return { kind: "automation", name, needs: { agent, project: [projectId], repository: [review?.repositoryId] } };
      }),
    holdingsOf: (...member) => automations.holdingsOf(...member),
    onMemberRemoval: (...member) => automations.endingsOf(...member),
    tenantsToStart: () => automations.tenantsToOpen(),
    startTenant: (tenantId) => automations.openTenant(tenantId),
  } satisfies Module & { automations: Automations; agentTurns: AgentTurns };
}
