import type { Module, ModuleContext } from "../../core/modules/module.ts";
import type { SessionParts } from "../session-parts.ts";
import { PortWatcher } from "./port-watcher.ts";
import { type GrantAccess, PreviewGrants } from "./preview-grants.ts";
import { PreviewHosts } from "./preview-hosts.ts";
import { PreviewTargets, type PreviewTargetsOptions } from "./preview-targets.ts";
import { SessionPreviewsOperations } from "./previews-operations.ts";

interface Needs {
  readonly parts: SessionParts;
  readonly people: Pick<PreviewTargetsOptions, "apiKeys"> & { readonly access: GrantAccess };
}

/** Serves the ports of sessions, and the links to their previews. */
export function previewsModule({ storage: { layout }, config, gateways, encryptionKeys, now }: ModuleContext, { parts, people }: Needs) {
  const hosts = new PreviewHosts({ ...config, keys: encryptionKeys, ...(gateways.isCluster && { gatewayId: gateways.id }) });
  const grants = new PreviewGrants(people.access, now);
  parts.broadcaster.onRestriction((restriction) => grants.restrict(restriction));
  const ports = new PortWatcher(parts.hosts, parts.broadcaster);
  const targets = new PreviewTargets({ ...parts, layout, apiKeys: people.apiKeys, now });
  const module = {
    operations: { sessionPreviews: new SessionPreviewsOperations({ layout, hosts, grants }) },
    start: async () => ports.start(),
    async stop() {
      ports.stop();
      grants.endAll();
    },
  } satisfies Module;
  return { ...module, hosts, grants, ports, targets };
}
