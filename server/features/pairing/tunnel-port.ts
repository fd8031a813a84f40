import { randomInt } from "node:crypto";
import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { outgoingFetch } from "../../../packages/network/fetch.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { safeMessage, truncate } from "../../core/security/error-message.ts";
import { newToken } from "../../core/security/tokens.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { LINK_PATH, type PairedDevices } from "./paired-devices.ts";
import { serveByTailscale, targetOf } from "./tailscale.ts";

/** Range of a new port. Systems assign only higher ones by themselves, so it is likely to be free after a restart. */
const PORTS = [20_000, 32_000] as const;
/** Time limit of the check of a tunnel, which may have to get its certificate first, in ms. */
const PROBE_MS = 25_000;
const REASON_LENGTH = 300;

/** The loopback port to which the user's tunnel forwards. It is closed until the first attempt to pair. */
export class TunnelPort {
  /** `DeviceGate` handles its requests. The tunnel closes idle connections, so that it never reuses a closed one. */
  readonly server: Server = createServer({ keepAliveTimeout: 0 });
  /** Paths of the checks that have not arrived yet. */
  readonly probes = new Set<string>();
  readonly #devices: PairedDevices;
  readonly #logger: Logger;
  readonly #setups = new SerialQueue();

  constructor(devices: PairedDevices, logger: Logger) {
    this.#devices = devices;
    this.#logger = logger;
  }

  /** Opens the port of an earlier start. If it is taken, opens another, and moves the route of Tailscale there. */
  async reopen(): Promise<void> {
    const { port: stored, tailscaleTarget } = this.#devices.state;
    if (stored === undefined) return;
    const port = await this.#listen();
    if (port !== stored) this.#logger.warn({ stored, port }, "the port for tunnels is taken; using another");
    if (tailscaleTarget === undefined || tailscaleTarget === port) return;
    const moving = this.#setups.run("port", () => this.#serve(port, false));
    moving.catch((error: unknown) => this.#logger.warn({ error }, "moving the route of Tailscale failed"));
  }

  /** Returns the origin of a tunnel that leads to the port: the given one, or that of Tailscale. @throws GatewayError INVALID_STATE */
  connect(given: string | undefined): Promise<string> {
    return this.#setups.run("port", async () => {
      const port = await this.#listen();
      await this.#devices.update(() => ({ port }));
      try {
        const origin = given ?? (await this.#serve(port, true));
        await this.#probe(origin);
        return origin;
      } catch (error) {
        const reason = truncate(safeMessage((error as Error).message), REASON_LENGTH);
        const advice = `To use your own HTTPS tunnel, forward it to ${targetOf(port)} and give its address (diminuendo pair --url).`;
        throw new GatewayError("INVALID_STATE", `${reason}\n${advice}`);
      }
    });
  }

  close(): void {
    this.server.close().closeAllConnections();
  }

  async #listen(): Promise<number> {
    const listen = (port: number) => once(this.server.listen(port, "127.0.0.1"), "listening");
    if (!this.server.listening) await listen(this.#devices.state.port ?? randomInt(...PORTS)).catch(() => listen(0));
    return (this.server.address() as AddressInfo).port;
  }

  async #serve(port: number, mayAdd: boolean): Promise<string> {
    const origin = await serveByTailscale(port, this.#devices.state.tailscaleTarget ?? port, mayAdd);
    await this.#devices.update(() => ({ port, tailscaleTarget: port }));
    return origin;
  }

  /** Requests a path that pairs nothing, because a mistyped address leads to a stranger. */
  async #probe(origin: string): Promise<void> {
    const path = `${LINK_PATH}${newToken()}`;
    this.probes.add(path);
    const outcome = await outgoingFetch(origin + path, { method: "HEAD", redirect: "manual", signal: AbortSignal.timeout(PROBE_MS) }).then(
      ({ status }) => `status ${status}`,
      ({ cause, message }: Error) => (cause as NodeJS.ErrnoException | undefined)?.code ?? message,
    );
    if (this.probes.delete(path)) throw new Error(`${origin} does not lead to the port for paired devices (${outcome}).`);
  }
}
