import { type ChildProcess, execFile, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { appendFile, chown, mkdir, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";
import pg from "pg";
import { freePort } from "../test/free-port.ts";

export interface PostgresOptions {
  /** Folder of its data, which is created if it is missing. By default a temporary one, which `stop` removes. */
  readonly folder?: string;
  /** A free one by default. */
  readonly port?: number;
  /** Whether commits wait for the disk; true by default. */
  readonly isDurable?: boolean;
  /** Folder with its programs; by default `postgresPrograms`. */
  readonly programs?: string;
  /** Password of letters and digits. Without one, every user of the machine can connect. */
  readonly password?: string;
}

const USER = "diminuendo";
const DEBIAN = "/usr/lib/postgresql";
const READY = /ready to accept (read-only )?connections/;

/** Returns the folder with the programs of a PostgreSQL server: on the PATH, or where Debian has them. */
export function postgresPrograms(): string {
  const versions = existsSync(DEBIAN) ? readdirSync(DEBIAN).sort((left, right) => Number(right) - Number(left)) : [];
  const folders = [...(process.env["PATH"] ?? "").split(delimiter), ...versions.map((version) => join(DEBIAN, version, "bin"))];
  const found = folders.find((folder) => ["postgres", "initdb", "pg_basebackup"].every((name) => existsSync(join(folder, name))));
  if (found === undefined)
    throw new Error("PostgreSQL is not installed. Install version 15 or newer, for example: apt-get install postgresql");
  return found;
}

/** Returns the user as whom PostgreSQL runs, because it does not run as root. */
export function serverAccount(): { uid?: number; gid?: number } {
  if (process.getuid?.() !== 0) return {};
  const id = (option: string) => Number(execFileSync("id", [option, "nobody"], { encoding: "utf8" }));
  return { uid: id("-u"), gid: id("-g") };
}

/** A PostgreSQL server on loopback, for trials and tests. */
export class Postgres {
  readonly folder: string;
  readonly port: number;
  readonly #isTemporary: boolean;
  readonly #isDurable: boolean;
  readonly #as = { ...serverAccount(), cwd: "/" };
  readonly #programs: string;
  readonly #password: string;
  #child: ChildProcess | undefined;

  private constructor(folder: string, port: number, options: PostgresOptions) {
    this.folder = folder;
    this.port = port;
    this.#password = options.password ?? "";
    this.#isTemporary = options.folder === undefined;
    this.#isDurable = options.isDurable ?? true;
    this.#programs = options.programs ?? postgresPrograms();
  }

  /** Starts a primary. */
  static async start(options: PostgresOptions = {}): Promise<Postgres> {
    const server = await Postgres.#prepare(options);
    if (server.#isEmpty) await server.#initialize();
    await server.restart();
    return server;
  }

  static async #prepare(options: PostgresOptions): Promise<Postgres> {
    const folder = options.folder ?? (await mkdtemp(join(tmpdir(), "diminuendo-postgres-")));
    const server = new Postgres(folder, options.port ?? (await freePort()), options);
    await mkdir(folder, { recursive: true, mode: 0o700 });
    const { uid, gid } = server.#as;
    if (uid !== undefined && gid !== undefined) await chown(folder, uid, gid);
    return server;
  }

  get pid(): number {
    return this.#child?.pid ?? 0;
  }

  url(database = "postgres"): string {
    return `postgres://${USER}${this.#password && `:${this.#password}`}@127.0.0.1:${this.port}/${database}`;
  }

  /** Runs a statement in the database `postgres`. */
  query<Row>(sql: string): Promise<Row[]> {
    return queryOnce(this.url(), sql);
  }

  /** Starts a standby of this server. From then on, a commit waits until the standby has it. */
  async startStandby(options: PostgresOptions = {}): Promise<Postgres> {
    const standby = await Postgres.#prepare({ isDurable: this.#isDurable, programs: this.#programs, password: this.#password, ...options });
    const source = ["-h", "127.0.0.1", "-p", String(this.port), "-U", USER];
    if (standby.#isEmpty) await standby.#run("pg_basebackup", [...source, "-D", standby.folder, "-R", "-c", "fast", "--no-sync"]);
    await appendFile(join(standby.folder, "postgresql.auto.conf"), `primary_conninfo = '${this.url()}'\nsynchronous_standby_names = ''\n`);
    await standby.restart();
    await this.query("ALTER SYSTEM SET synchronous_standby_names = '*'");
    await this.query("SELECT pg_reload_conf()");
    // Returns once the standby is synchronous.
    while ((await this.query("SELECT FROM pg_stat_replication WHERE sync_state = 'sync'")).length === 0)
      await this.query("SELECT pg_sleep(0.05)");
    return standby;
  }

  /** Makes a standby the primary. */
  async promote(): Promise<void> {
    await this.query("SELECT pg_promote()");
  }

  /** Starts the server, and waits until it accepts connections. */
  async restart(): Promise<void> {
    const settings = {
      port: this.port,
      listen_addresses: "127.0.0.1",
      unix_socket_directories: "",
      max_connections: 300,
      lc_messages: "C",
      // In its folder, because a server that is killed leaves its files in /dev/shm.
      dynamic_shared_memory_type: "mmap",
    };
    const all = Object.entries({ ...settings, fsync: this.#isDurable });
    const args = ["-D", this.folder, ...all.flatMap(([name, value]) => ["-c", `${name}=${value}`])];
    // In its own process group, so that Ctrl-C reaches the gateways first.
    const child = spawn(join(this.#programs, "postgres"), args, { ...this.#as, stdio: ["ignore", "ignore", "pipe"], detached: true });
    this.#child = child;
    const end = () => child.kill("SIGQUIT");
    process.once("exit", end);
    child.once("exit", () => process.off("exit", end));
    let lastLine = "";
    await new Promise<void>((resolve, reject) => {
      child.once("error", reject).once("close", () => reject(new Error(`PostgreSQL did not start: ${lastLine}`)));
      createInterface({ input: child.stderr }).on("line", (line) => {
        if (/FATAL|PANIC/.test(line)) lastLine = line;
        if (READY.test(line)) resolve();
      });
    });
  }

  /** Kills all processes of the server, as a power failure does. Linux only. */
  async kill(): Promise<void> {
    const { pid } = this;
    process.kill(pid, "SIGSTOP");
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").split(" ").filter(Boolean);
    for (const child of children) process.kill(Number(child), "SIGKILL");
    await this.#end("SIGKILL");
  }

  async stop(): Promise<void> {
    await this.#end(this.#isTemporary ? "SIGQUIT" : "SIGINT");
    if (this.#isTemporary) await rm(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }

  get #isEmpty(): boolean {
    return !existsSync(join(this.folder, "PG_VERSION"));
  }

  async #end(signal: NodeJS.Signals): Promise<void> {
    const child = this.#child;
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
    const ended = once(child, "exit");
    child.kill(signal);
    await ended;
  }

  async #initialize(): Promise<void> {
    const method = this.#password === "" ? "trust" : "scram-sha-256";
    await this.#run("initdb", [
      "-D",
      this.folder,
      "-U",
      USER,
      "--auth-host",
      method,
      "--auth-local",
      "trust",
      "-E",
      "UTF8",
      "--locale=C",
      "--no-sync",
    ]);
    if (this.#password !== "")
      await this.#run("postgres", ["--single", "-D", this.folder, "postgres"], `ALTER ROLE ${USER} PASSWORD '${this.#password}'\n`);
  }

  /** Never pass the password as an argument, which other users can see. */
  async #run(program: string, args: readonly string[], input?: string): Promise<void> {
    const env = { ...process.env, PGPASSWORD: this.#password };
    const running = promisify(execFile)(join(this.#programs, program), args, { ...this.#as, env });
    running.child.stdin?.end(input);
    await running;
  }
}

/** Runs a statement on its own connection. */
export async function queryOnce<Row>(url: string, sql: string, params: readonly unknown[] = []): Promise<Row[]> {
  const client = new pg.Client(url);
  await client.connect();
  try {
    return (await client.query(sql, [...params])).rows as Row[];
  } finally {
    await client.end();
  }
}
