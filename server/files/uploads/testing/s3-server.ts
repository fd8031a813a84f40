import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { createInterface } from "node:readline";
import { expect } from "vitest";

export const HOST = "127.0.0.1";

/** Starts an S3 server that keeps its objects in memory. */
export function startS3Server(): Promise<{ port: number; stop: () => void }> {
  const server = spawn(process.env["GOFAKES3"] ?? "gofakes3", ["-backend", "memory", "-host", `${HOST}:0`], {
    stdio: ["ignore", "ignore", "pipe"],
  });
  return new Promise((resolve, reject) => {
    server.once("error", (cause) => reject(new Error("gofakes3 cannot be started. See docs/internals/contributing.md.", { cause })));
    server.once("exit", (code) => reject(new Error(`gofakes3 has ended with ${code}.`)));
    createInterface({ input: server.stderr }).on("line", (line) => {
      const found = /using port: (\d+)/.exec(line)?.[1];
      if (found !== undefined) resolve({ port: Number(found), stop: () => void server.kill("SIGKILL") });
    });
  });
}

/** Creates a bucket. Its URL names the endpoint and keys, so that the SDK looks for neither. @param at port in the URL */
export async function newBucketUrl(port: number, at = port): Promise<string> {
  const name = randomUUID();
  expect((await fetch(`http://${HOST}:${port}/${name}`, { method: "PUT" })).status).toBe(200);
  return `s3://test:test@${name}/my files?endpoint=http://${HOST}:${at}`;
}
