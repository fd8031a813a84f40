import type { Module, ModuleContext } from "../../core/modules/module.ts";
import type { SealedRecords } from "../../core/security/sealed-record.ts";
import type { People } from "../../identity/people/people-module.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import type { Settings } from "../settings/settings-module.ts";
import { agentCredentials } from "./agent-credentials.ts";
import { Credentials } from "./credentials.ts";
import { CredentialsOperations } from "./credentials-operations.ts";
import { KeyRotation } from "./key-rotation.ts";
import { sealedColumn } from "./sealed-column.ts";
import { TenantsRotation } from "./tenants-rotation.ts";

export function credentialsModule(
  { storage, gateways, secrets, modules, log, now }: ModuleContext,
  { directory, catalogue, provisions, outdateAgents }: SessionParts,
  { operators }: People,
  { configStore }: Settings,
) {
  const credentials = new Credentials({ store: configStore, secrets, now, log });
  provisions.add(agentCredentials(credentials, catalogue));
  const inColumns: SealedRecords = async (tenantId) => {
    const columns = modules.flatMap(({ encryptedColumns = [] }) => encryptedColumns);
    return (await Promise.all(columns.map((column) => sealedColumn(storage, column)(tenantId)))).flat();
  };
  const rotation = new KeyRotation(secrets, [credentials.sealedRecords, inColumns]);
  return {
    store: credentials,
    operations: {
      credentials: new CredentialsOperations({
        credentials,
        usersOf: (name) => catalogue.usersOf(name).map((agentType) => `agents/${agentType}`),
        changed: (tenantId, name) => outdateAgents({ tenantId, agentTypes: catalogue.usersOf(name) }),
        rotation: new TenantsRotation({ rotation, storage, operators, sessions: directory, gateways }),
      }),
    },
  } satisfies Module & { store: Credentials };
}
