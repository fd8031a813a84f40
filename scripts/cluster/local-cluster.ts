import { type ChildProcess, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { createWriteStream } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { hostname, tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { removeTree } from "../../server/core/storage/data-folder/remove-tree.ts";
import { type S3Server, startS3Server } from "../../server/files/uploads/testing/s3-server.ts";
import { type Balancer, startBalancer } from "./balancer.ts";
import { commandPid, onMachine, type Role } from "./machine.ts";
import { Postgres } from "./postgres.ts";

const GATEWAY = fileURLToPath(new URL("../../server/serve.js", import.meta.url));
const LISTENS = /listens on (http:\/\/\S+)/;

/** A gateway that is running. */
export interface LocalGateway {
  readonly number: number;
  /** Its name in the console. */
  readonly name: string;
  readonly role: Role;
  readonly pid: number;
  /** Folder with all its own files. */
  readonly disk: string;
  /** Resolves when the process has ended. */
  readonly ended: Promise<unknown>;
}

export interface LocalClusterOptions {
  /** Port of the load balancer. Gateways take the ports after it, or any if it is 0. */
  readonly port: number;
  /** Whether the files are in SeaweedFS, and each gateway sees only its own disk. Linux only. */
  readonly hasBucket: boolean;
  /** Receives what happens, as sentences. */
  readonly report: (text: string) => void;
}

/** Gateways, PostgreSQL with a synchronous standby, and proxies before both, as processes on loopback with temporary data. */
export class LocalCluster {
  /** Folder with the shared files, and with the disk and the log of each gateway. */
  folder = "";
  readonly #options: LocalClusterOptions;
  readonly #gateways = new Map<number, LocalGateway>();
  readonly #children = new Map<number, ChildProcess>();
  /** The primary, then its standby. */
  readonly #servers: Postgres[] = [];
  readonly #peerKey = randomBytes(24).toString("hex");
  readonly #password = randomBytes(24).toString("hex");
  /** Variables that name the shared folder or the bucket. */
  #files: Record<string, string> = {};
  #s3Server: S3Server | undefined;
  #balancer: Balancer | undefined;
  #databaseProxy: Balancer | undefined;

  constructor(options: LocalClusterOptions) {
    this.#options = options;
    process.once("exit", () => {
      for (const child of this.#children.values()) this.#end(child);
    });
  }

  get url(): string {
    return this.#balancer?.url ?? "";
  }

  get gateways(): LocalGateway[] {
    return [...this.#gateways.values()].sort((one, other) => one.number - other.number);
  }

  /** The variables that all gateways have. */
  get env(): Record<string, string> {
    const { host } = new URL(this.#databaseProxy?.url ?? "");
    return { DATABASE_URL: `postgres://diminuendo:${this.#password}@${host}/diminuendo`, ...this.#files, PEER_KEY: this.#peerKey };
  }

  /** Starts everything but the gateways. Call `stop` even if it fails. */
  async open(): Promise<void> {
    this.folder = await mkdtemp(join(tmpdir(), "diminuendo-cluster-"));
    this.#balancer = await startBalancer({ port: this.#options.port, ownerFolder: this.folder });
    this.#files = this.#options.hasBucket ? await this.#startBucket() : { FILES_DIR: join(this.folder, "files") };
    const primary = await Postgres.start({ password: this.#password });
    this.#servers.push(primary);
    await primary.query("CREATE DATABASE diminuendo STRATEGY FILE_COPY");
    this.#servers.push(await primary.startStandby());
    this.#databaseProxy = await startBalancer({ port: 0, targets: [primary.url()], probeMs: null });
  }

  /** Starts a gateway with the lowest free number. @throws Error if it exits before it serves */
  async startGateway(role: Role, variables: Readonly<Record<string, string>> = {}): Promise<LocalGateway> {
    const { port, hasBucket, report } = this.#options;
    let number = 1;
    while (this.#children.has(number)) number++;
    const disk = join(this.folder, "disks", String(number));
    const launch = hasBucket
      ? onMachine(disk, [process.execPath, GATEWAY], true)
      : { program: process.execPath, args: [GATEWAY], env: { DATA_DIR: disk } };
    const own = { ...launch.env, PORT: String(port === 0 ? 0 : port + number), GATEWAY_ROLE: role };
    const env = { ...process.env, ...variables, ...this.env, ...own, HOST: "127.0.0.1", PEER_HOST: "", PEER_PORT: "", PEER_URL: "" };
    // In its own process group, so that Ctrl-C is handled here first.
    const child = spawn(launch.program, launch.args, { env, stdio: ["ignore", "pipe", "inherit"], detached: true });
    this.#children.set(number, child);
    const ended = once(child, "exit").finally(() => this.#children.delete(number));
    child.stdout.pipe(createWriteStream(join(this.folder, `gateway-${number}.log`), { flags: "a" }));
    const url = await new Promise<string>((resolve, reject) => {
      let lastLine = "";
      const lines = createInterface({ input: child.stdout });
      lines.once("close", () => reject(new Error(`Gateway ${number} did not start. ${lastLine}`)));
      lines.on("line", (line) => {
        lastLine = line;
        const address = LISTENS.exec(line)?.[1];
        if (address !== undefined) resolve(address);
        // For example the link for the first operator.
        else if (!line.startsWith("{")) report(line);
      });
    });
    const pid = hasBucket ? commandPid(child.pid ?? 0) : (child.pid ?? 0);
    const gateway = { number, name: `${hostname()}:${new URL(url).port}`, role, pid, disk, ended };
    this.#gateways.set(number, gateway);
    if (role !== "worker") this.#balancer?.add(url);
    void ended.then(([code, signal]) => {
      this.#gateways.delete(number);
      this.#balancer?.remove(url);
      report(`Gateway ${number} ${signal === null ? `has exited with ${code}` : `was ended by ${signal}`}.`);
    });
    return gateway;
  }

  /** Kills a gateway, and deletes its disk. */
  async lose({ pid, ended, disk }: LocalGateway): Promise<void> {
    process.kill(pid, "SIGKILL");
    await ended;
    await removeFolder(disk);
  }

  /** Crashes the primary, promotes the standby, and gives it a new standby before gateways reach it. */
  async failOver(): Promise<void> {
    const [primary, standby] = this.#servers as [Postgres, Postgres];
    this.#databaseProxy?.remove(primary.url());
    await primary.stop();
    this.#servers.shift();
    await standby.promote();
    this.#servers.push(await standby.startStandby());
    this.#databaseProxy?.add(standby.url());
  }

  /** Ends all processes, and removes the data. */
  async stop(): Promise<void> {
    await Promise.all([...this.#children.values()].map((child) => (this.#end(child) ? once(child, "exit") : undefined)));
    await Promise.all([this.#balancer?.close(), this.#databaseProxy?.close(), ...this.#servers.map((server) => server.stop())]);
    await this.#s3Server?.stop();
    if (this.folder !== "") await removeFolder(this.folder);
  }

  async #startBucket(): Promise<Record<string, string>> {
    this.#s3Server = await startS3Server({ detached: true });
    const keys = process.env["ENCRYPTION_KEYS"] || `first:${randomBytes(32).toString("base64")}`;
    return { FILES_DIR: "", OBJECTS_URL: await this.#s3Server.newBucketUrl(), ENCRYPTION_KEYS: keys };
  }

  /** Ends a gateway with its agents. A container ignores SIGTERM. */
  #end(child: ChildProcess): boolean {
    return child.kill(this.#options.hasBucket ? "SIGKILL" : "SIGTERM");
  }
}

/** Removes a folder in which processes may still be ending, and in which agents may have made folders read-only. */
function removeFolder(path: string): Promise<void> {
  return removeTree(path).catch(() => rm(path, { recursive: true, force: true, maxRetries: 5 }));
}
