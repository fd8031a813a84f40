import type { PairedDevicesOperations } from "../../../generated/gateway/operations.ts";
import type { Module, ModuleContext } from "../../core/modules/module.ts";
import type { Call } from "../../core/request/call.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { listed, pageByKey } from "../../core/request/paging.ts";
import { DEVELOPER } from "../../identity/people/auth/authenticator.ts";
import { LandingStore } from "../../repositories/landings/landing-store.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import { keepAwake } from "./keep-awake.ts";
import { PairedDevices } from "./paired-devices.ts";
import { TunnelPort } from "./tunnel-port.ts";

const MAX_LANDINGS = 200;
const NOT_OWN = "Only the gateway that the command diminuendo starts in a repository pairs devices. On a team's gateway, sign in instead.";

/** Lets the user of an own gateway reach it from other devices, through their tunnel. */
export function pairingModule(context: ModuleContext, { parts }: { readonly parts: SessionParts }) {
  const { config, logger } = context;
  const devices = new PairedDevices(context);
  const port = new TunnelPort(devices, logger);
  const isWorking = async () => {
    if ((await parts.directory.all()).some(({ state }) => state.active !== null)) return true;
    const landings = await new LandingStore(context).list(DEVELOPER, { open: true }, Number.MAX_SAFE_INTEGER, MAX_LANDINGS);
    // A landing that waits for other tasks can wait for days. If one of those works, that one counts.
    return landings.some(({ phase }) => phase !== "held" && phase !== "ready" && phase !== "await_tasks");
  };
  let allowSleep: (() => void) | undefined;
  const pairedDevices: PairedDevicesOperations<Call> = {
    async createLink({ body: { url } }, { actor }) {
      if (!config.ownerOnly) throw new GatewayError("INVALID_STATE", NOT_OWN);
      const origin = await port.connect(url === undefined ? undefined : httpsOrigin(url));
      return { status: 200, body: await devices.createLink(origin, actor) };
    },
    list(request) {
      const page = pageByKey(request, devices.all, ({ id }) => id);
      return listed(page, (device) => device);
    },
    async delete({ pairedDeviceId }, { actor }) {
      await devices.revoke(pairedDeviceId, actor);
      return { status: 204 };
    },
  };
  return {
    devices,
    port,
    operations: { pairedDevices },
    async start() {
      if (!config.ownerOnly) return;
      await devices.load().catch((error: unknown) => logger.warn({ error }, "reading the paired devices failed"));
      allowSleep = keepAwake(async () => devices.all.length > 0 && (await isWorking()));
    },
    stop: async () => allowSleep?.(),
  } satisfies Module & { devices: PairedDevices; port: TunnelPort };
}

/** @throws GatewayError INVALID_MESSAGE */
function httpsOrigin(text: string): string {
  const url = URL.parse(text);
  if (url?.protocol === "https:" && url.href === `${url.origin}/`) return url.origin;
  throw invalidField("/url", "must begin with https:// and have no path", "The address of the tunnel is invalid.");
}
