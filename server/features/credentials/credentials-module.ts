import type { Module, ModuleContext } from "../../core/modules/module.ts";
import type { Person } from "../../core/request/membership.ts";
import type { SealedRecords } from "../../core/util/sealed-record.ts";
import type { People } from "../../identity/people/people-module.ts";
import { RepositoryStore } from "../../repositories/remotes/repository-store.ts";
import type { LaunchSettingsSource, StartingSession } from "../../sessions/agent/launch-settings.ts";
import { WITHHELD_REASON, withholdsAccounts } from "../../sessions/credential-scope.ts";
import type { Grant, OAuthSecrets, PendingSignIn } from "../../sessions/mcp/oauth-grant.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import type { Settings } from "../settings/settings-module.ts";
import { agentCredentials } from "./agent-credentials.ts";
import { CredentialUsers } from "./credential-users.ts";
import { Credentials } from "./credentials.ts";
import { CredentialsOperations } from "./credentials-operations.ts";
import { KeyRotation, TenantsRotation } from "./key-rotation.ts";
import { McpSecrets } from "./mcp-secrets.ts";
import { deleteCredentialsOf, PERSONAL_SECRETS, PersonalCredentials, PersonalSecretsLookup } from "./personal-credentials.ts";
import { PersonalCredentialsOperations } from "./personal-credentials-operations.ts";
import { sealedColumn } from "./sealed-column.ts";
import { SignInStore } from "./sign-in-store.ts";
import { SignedInAgentsOperations } from "./signed-in-agents-operations.ts";
import { StoredSignIns } from "./stored-sign-ins.ts";

interface Needs {
  readonly parts: SessionParts;
  readonly people: People;
  readonly settings: Settings;
  /** See `AgentCredentialsOptions`. */
  readonly developerTenant: string | null;
}

/** Stores the credentials of tenants and members and the sign-ins of agents, and gives them to agents that start. */
export function credentialsModule(context: ModuleContext, needs: Needs) {
  const { storage, gateways, secrets, modules, now } = context;
  const { directory, catalogues, mcpStore, outdateAgents } = needs.parts;
  const { operators, members } = needs.people;
  const { developerTenant } = needs;
  const { configStore } = needs.settings;
  const catalogue = catalogues.operator;
  const credentials = new Credentials({ ...context, store: configStore });
  const personal = new PersonalCredentials(context);
  const mcp = { grants: new McpSecrets<Grant>(context, "mcp:"), pending: new McpSecrets<PendingSignIn>(context, "mcp-pending:") };
  const signInStore = new SignInStore(storage.layout, now, storage.files.keys);
  const lookup = new PersonalSecretsLookup(personal, signInStore, catalogue);
  const claim = async ({ tenantId, session: { id, agentType, createdBy, credentialScope } }: StartingSession) => {
    const own = credentialScope === "shared" ? null : await lookup.forAgent({ tenantId, userId: createdBy }, agentType);
    if (own === null || credentialScope === "personal") return own;
    return (await (await directory.loaded(tenantId, id))?.scope.claim()) ? own : null;
  };
  const ofAgent = agentCredentials({ credentials, personal, signIns: signInStore, claim, catalogue, developerTenant });
  const provide: LaunchSettingsSource = async (starting, earlier) => {
    const { tenantId, session } = starting;
    const given = await ofAgent(starting, earlier);
    if (!withholdsAccounts(session) || (await lookup.forAgent({ tenantId, userId: session.createdBy }, session.agentType)) === null)
      return given;
    const title = "The agent uses the tenant's credentials.";
    return { ...given, notices: [{ type: "agent.notice", severity: "warning", title, description: WITHHELD_REASON }] };
  };
  const allTypes = () => catalogue.list().map(({ agentType }) => agentType);
  const onChange = (owner: Person | null, agentTypes: readonly string[] = allTypes()) =>
    outdateAgents({ agentTypes, ...(owner === null ? {} : { tenantId: owner.tenantId, createdBy: owner.userId }) });
  const signIns = new StoredSignIns({ ...context, store: signInStore, members, onChange });
  const inColumns: SealedRecords = async (tenantId) => {
    const columns = modules.flatMap(({ encryptedColumns = [] }) => encryptedColumns);
    return (await Promise.all(columns.map((column) => sealedColumn(storage, column)(tenantId)))).flat();
  };
  const rotation = new KeyRotation(secrets, [credentials.sealedRecords, inColumns, storage.files.keys.sealedRecords]);
  return {
    store: credentials,
    personal: lookup,
    signIns,
    mcp,
    provide,
    operations: {
      credentials: new CredentialsOperations({
        credentials,
        users: new CredentialUsers({ catalogues, mcpStore, outdateAgents }),
        repositories: new RepositoryStore(storage),
        rotation: new TenantsRotation({ rotation, storage, operators, sessions: directory, gateways }),
      }),
      personalCredentials: new PersonalCredentialsOperations({
        credentials: personal,
        catalogue,
        onChange,
      }),
      signedInAgents: new SignedInAgentsOperations(signIns, developerTenant === null ? "operator" : "developer"),
      personalSignedInAgents: new SignedInAgentsOperations(signIns, "member"),
    },
    jobs: [signIns.removalJob],
    encryptedColumns: [PERSONAL_SECRETS],
    holdingsOf: async (tenantId, userId) => [
      ...(await personal.list({ tenantId, userId })).map(({ name }) => ({ kind: "credential", id: name, outcome: "deleted" }) as const),
      ...(await mcp.grants.names({ tenantId, userId })).map((id) => ({ kind: "mcpConnection", id, outcome: "deleted" }) as const),
      ...(await signIns.list({ tenantId, userId })).map(
        ({ agentType }) => ({ kind: "agentSignIn", id: agentType, outcome: "deleted" }) as const,
      ),
    ],
    onMemberRemoval: async (tenantId, userId) => [
      ...(await mcp.grants.scheduleRevocation({ tenantId, userId })),
      deleteCredentialsOf(userId),
      ...signIns.scheduleRemoval(userId),
    ],
  } satisfies Module & {
    store: Credentials;
    personal: PersonalSecretsLookup;
    signIns: StoredSignIns;
    mcp: OAuthSecrets;
    provide: LaunchSettingsSource;
  };
}
