import { randomBytes } from "node:crypto";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { agentsFile, type LimitedModel, startLimitedModel } from "./agents-file.ts";
import { TemporaryFolder } from "./cleanup.ts";
import { ConcordanceCluster, KEYS } from "./concordance-cluster.ts";
import { GatewayServer } from "./gateway-server.ts";
import { Issuer } from "./issuer.ts";
import { Lazy } from "./lazy.ts";
import { StartedServers } from "./started-servers.ts";
import { MissingPrerequisite, type ServerRequirements, type Target, type TargetServers, UnusableTarget } from "./target.ts";

/** Commands that start the servers to be checked. */
export interface StartedOptions {
  gateway: readonly string[] | null;
  concordance: readonly string[] | null;
  /** Further variables of the servers. Those of the suite and of a check take precedence. */
  env?: Readonly<Record<string, string>>;
  /** Another build of the test agent. */
  agent?: string;
}

/** Number of checks that run in parallel, each in its own tenant. */
const PARALLEL = 4;
/**
 * Range of the last byte of the loopback addresses that checks connect from. No address is used twice, so that limits per address
 * affect one check only.
 */
const FIRST_ADDRESS = 2;
const LAST_ADDRESS = 250;

/** Returns the client address for a check, by its number. */
function clientAddress(number: number): string {
  const perNetwork = LAST_ADDRESS - FIRST_ADDRESS;
  return `127.0.${Math.floor(number / perNetwork) % 256}.${FIRST_ADDRESS + (number % perNetwork)}`;
}

/** Servers started by the suite, which can therefore restart them and sign their tokens. */
export class StartedTarget implements Target {
  readonly parallel = PARALLEL;
  readonly #options: StartedOptions;
  readonly #issuer: Issuer;
  readonly #model: LimitedModel;
  readonly #folder: TemporaryFolder;
  /** Shared by all checks that do not need their own servers. */
  readonly #cluster: Lazy<ConcordanceCluster>;
  readonly #gateway: Lazy<GatewayServer>;
  /** Gateways that a check has restarted. The next such check takes one, which saves a start. */
  readonly #restarted: GatewayServer[] = [];
  #lastNumber = 0;

  private constructor(options: StartedOptions, issuer: Issuer, model: LimitedModel, folder: TemporaryFolder) {
    this.#options = options;
    this.#issuer = issuer;
    this.#model = model;
    this.#folder = folder;
    this.#cluster = new Lazy(() => this.#startCluster(1));
    // The check of all fields sends more requests in a minute than the default limit permits.
    this.#gateway = new Lazy(() => this.#startGateway({ RATE_LIMIT_WRITE: "100000" }, this.#cluster));
  }

  static async start(options: StartedOptions): Promise<StartedTarget> {
    const folder = await TemporaryFolder.make("agents");
    await mkdir(repositoriesIn(folder));
    const model = await startLimitedModel();
    await writeFile(agentsIn(folder), JSON.stringify(agentsFile(model.url, options.agent)));
    return new StartedTarget(options, await Issuer.start(), model, folder);
  }

  /** Starts the shared servers, so that a faulty command is reported once and not by every check. @throws UnusableTarget */
  async startShared(needsGateway: boolean): Promise<void> {
    // The gateway starts Concordance first, if there is a command for it.
    await (needsGateway ? this.#gateway : this.#cluster).get().catch((error: Error) => {
      throw new UnusableTarget(`Cannot start the server: ${error.message}`);
    });
  }

  async servers({ env, restarts = false, nodes, electionMs }: ServerRequirements): Promise<TargetServers> {
    const number = this.#lastNumber++;
    const cluster = nodes === undefined ? this.#cluster : new Lazy(() => this.#startCluster(nodes, electionMs));
    const isOwn = env !== undefined || restarts || nodes !== undefined;
    const spare = env === undefined && nodes === undefined ? this.#restarted : undefined;
    const gateway = isOwn ? new Lazy(async () => spare?.pop() ?? this.#startGateway(env ?? {}, cluster)) : this.#gateway;
    return new StartedServers({
      gateway,
      cluster,
      issuer: this.#issuer,
      tenant: `t${number}-${randomBytes(4).toString("hex")}`,
      repositoryRoot: repositoriesIn(this.#folder),
      // Only Linux accepts connections on the whole loopback network without configuration.
      localAddress: process.platform === "linux" ? clientAddress(number) : undefined,
      end: async (isRestarted) => {
        if (isOwn && isRestarted && spare !== undefined) spare.push(await gateway.get());
        else if (isOwn) await gateway.end();
        if (nodes !== undefined) await cluster.end();
      },
    });
  }

  async end(): Promise<void> {
    for (const gateway of [this.#gateway, ...this.#restarted]) await gateway.end();
    await this.#cluster.end();
    await this.#issuer.end();
    await this.#model.end();
    await this.#folder.remove();
  }

  async #startGateway(env: Readonly<Record<string, string>>, cluster: Lazy<ConcordanceCluster>): Promise<GatewayServer> {
    if (this.#options.gateway === null) throw new MissingPrerequisite("Requires a gateway: use --start.");
    const store: Record<string, string> =
      this.#options.concordance === null ? {} : { CONCORDANCE_URL: (await cluster.get()).urls.join(","), CONCORDANCE_API_KEY: KEYS.full };
    const own = {
      DEV_MODE: "false",
      CREDIT_GRANTS: "tenant",
      AUTH_URL: this.#issuer.url,
      AUTH_AUDIENCE: "*",
      AGENTS_FILE: agentsIn(this.#folder),
    };
    const REPOSITORY_ROOTS = `*=${repositoriesIn(this.#folder)}`;
    return GatewayServer.start(this.#options.gateway, { ...this.#options.env, ...own, REPOSITORY_ROOTS, ...store, ...env });
  }

  async #startCluster(nodes: number, electionMs?: number): Promise<ConcordanceCluster> {
    if (this.#options.concordance === null) throw new MissingPrerequisite("Requires Concordance: use --start-concordance.");
    return ConcordanceCluster.start(this.#options.concordance, nodes, electionMs, this.#options.env);
  }
}

/** Path of the agent catalogue. */
function agentsIn(folder: TemporaryFolder): string {
  return join(folder.path, "agents.json");
}

/** Path of the folder below which tenants may register repositories. */
function repositoriesIn(folder: TemporaryFolder): string {
  return join(folder.path, "repositories");
}
