import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { S3 } from "@aws-sdk/client-s3";
import { freePort } from "../../../../scripts/test/free-port.ts";

export const HOST = "127.0.0.1";
/** Domain below which the server takes the bucket from the host name. */
export const DOMAIN = "s3.localhost";
/** Time limit of the start, in ms. */
const START_MS = 60_000;
const [KEY, SECRET] = ["test", "a/secret+of=tests"];

export interface S3Server {
  readonly port: number;
  readonly client: S3;
  /** Creates a bucket. Its URL names the endpoint and keys, so that the SDK looks for neither. @param port port in the URL */
  newBucketUrl(port?: number): Promise<string>;
  stop(): Promise<void>;
}

/** Starts SeaweedFS, which checks the signature of every request. With `detached`, Ctrl-C does not reach it. */
export async function startS3Server({ detached = false } = {}): Promise<S3Server> {
  const folder = await mkdtemp(join(tmpdir(), "s3-"));
  const identity = { name: KEY, credentials: [{ accessKey: KEY, secretKey: SECRET }], actions: ["Admin"] };
  await writeFile(join(folder, "s3.json"), JSON.stringify({ identities: [identity] }));
  const port = await freePort();
  // Each bucket gets its own volumes, by default seven.
  const env = { HOME: folder, WEED_MASTER_VOLUME_GROWTH_COPY_1: "1" };
  const server = spawn(process.env["SEAWEEDFS"] ?? "weed", await argumentsFor(port), {
    cwd: folder,
    env: { PATH: process.env["PATH"], ...env },
    stdio: "ignore",
    detached,
  });
  const kill = () => server.kill("SIGKILL");
  process.once("exit", kill);
  let failure: unknown;
  server.once("error", (error) => (failure = error));
  const closed = new Promise((resolve) => server.once("close", resolve));
  const credentials = { accessKeyId: KEY, secretAccessKey: SECRET };
  const client = new S3({ endpoint: `http://${HOST}:${port}`, region: "us-east-1", credentials, maxAttempts: 1 });
  const newBucketUrl = async (at = port) => {
    const name = randomUUID();
    await client.createBucket({ Bucket: name });
    return `s3://${KEY}:${encodeURIComponent(SECRET)}@${name}/my filés+?endpoint=http://${HOST}:${at}`;
  };
  const stop = async () => {
    client.destroy();
    process.off("exit", kill);
    kill();
    await closed;
    await rm(folder, { recursive: true, force: true });
  };
  // The port opens before objects can be stored and read.
  for (const deadline = Date.now() + START_MS; server.exitCode === null && Date.now() < deadline; await delay(100)) {
    try {
      const place = { Bucket: new URL(await newBucketUrl()).host, Key: "ready" };
      await client.putObject({ ...place, Body: "ready" });
      await (await client.getObject(place)).Body?.transformToString();
      return { port, client, newBucketUrl, stop };
    } catch (error) {
      failure ??= error;
    }
  }
  await stop();
  throw new Error("SeaweedFS cannot be started. Put `weed` on the PATH, or name it in SEAWEEDFS.", { cause: failure });
}

async function argumentsFor(port: number): Promise<string[]> {
  const options = [
    ...["-dir=.", `-ip=${HOST}`, "-master.peers=none", "-master.telemetry=false", "-volume.max=1000", "-volume.minFreeSpace=0"],
    ...["-s3", `-s3.port=${port}`, "-s3.config=s3.json", `-s3.domainName=${DOMAIN}`, "-s3.port.iceberg=0"],
    ...["-s3.localSocket=s3.sock", "-filer.localSocket=filer.sock", `-s3.port.grpc=${await freePort()}`],
  ];
  for (const part of ["master", "volume", "filer"])
    options.push(`-${part}.port=${await freePort()}`, `-${part}.port.grpc=${await freePort()}`);
  return ["-logtostderr", "server", ...options];
}
