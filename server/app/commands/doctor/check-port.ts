import { once } from "node:events";
import { createServer } from "node:net";
import type { Readiness } from "../../../../generated/gateway/types.ts";
import { directFetch, outgoingFetch } from "../../../../packages/network/fetch.ts";
import type { Config } from "../../../core/config/environment.ts";
import type { Finding } from "../../../core/observability/finding.ts";
import { isRecord } from "../../../core/util/objects.ts";

/** Time limit for the response of a program that uses the port, in ms. Longer than the checks of `/ready` take. */
const RESPONSE_MS = 4000;
const UNAUTHORIZED = 401;
/** Addresses that stand for all interfaces. */
const EVERYWHERE: Readonly<Record<string, string>> = { "0.0.0.0": "127.0.0.1", "::": "::1" };

/** Checks whether the gateway can listen. If one is running, reports its dependencies, and whether it is reached at `publicUrl`. */
export async function checkPort({ host, port }: Pick<Config, "host" | "port">, publicUrl: string | null = null): Promise<Finding[]> {
  const problem = await listeningProblem(host, port);
  if (problem === null) return [{ check: "port", status: "ok", message: `Port ${port} on ${host} is free.` }];
  if (problem !== "EADDRINUSE") {
    const remedy = problem === "EACCES" ? "Set PORT to 1024 or more." : "Set HOST to an address of this machine.";
    return [{ check: "port", status: "failed", message: `The gateway cannot listen on ${host}, port ${port}: ${problem}.`, remedy }];
  }
  const address = EVERYWHERE[host] ?? host;
  const url = `http://${address.includes(":") ? `[${address}]` : address}:${port}`;
  const readiness = await readinessOf(url);
  if (readiness === null) {
    const message = `Another program uses port ${port} on ${host}.`;
    return [{ check: "port", status: "failed", message, remedy: "Stop it, or set PORT to another port." }];
  }
  const running: Finding = { check: "port", status: "ok", message: `A gateway is running at ${url}.` };
  return [running, ...readiness.checks.map(dependency), ...(publicUrl === null ? [] : [await checkPublicUrl(publicUrl)])];
}

/** Only warns, because a network may keep a machine from reaching its own public address. */
async function checkPublicUrl(url: string): Promise<Finding> {
  // A proxy may hide `/ready`.
  const problem = await outgoingFetch(`${url.replace(/\/+$/, "")}/api/v1/me`, {
    signal: AbortSignal.timeout(RESPONSE_MS),
    redirect: "manual",
  }).then(problemOfResponse, (error: Error & { cause?: NodeJS.ErrnoException }) => error.cause?.code ?? error.message);
  if (problem === null) return { check: "port", status: "ok", message: `The gateway can be reached at ${url}.` };
  const remedy = "Check the DNS record of this name, the firewall, and the log of your reverse proxy. A new certificate can take a minute.";
  return { check: "port", status: "warning", message: `The gateway cannot be reached at ${url} from this machine (${problem}).`, remedy };
}

/** Reads the body too, because a proxy's default page or its own sign-in can have the expected status. */
async function problemOfResponse(response: Response): Promise<string | null> {
  const body: unknown = await response.json().catch(() => null);
  if (!response.ok && response.status !== UNAUTHORIZED) return `status ${response.status}`;
  return isRecord(body) && (response.ok ? "permissions" : "instance") in body ? null : `status ${response.status} from another program`;
}

function dependency({ name, status, required, reason }: Readiness["checks"][number]): Finding {
  if (status === "ok") return { check: name, status: "ok", message: `The running gateway reports no problem with its ${name}.` };
  const message = `The running gateway reports a problem with its ${name}${reason === undefined ? "." : `: ${reason}`}`;
  return { check: name, status: required ? "failed" : "warning", message, remedy: "Its log has the cause." };
}

/** Returns the error code of an attempt to listen; null if it succeeded. */
async function listeningProblem(host: string, port: number): Promise<string | null> {
  const server = createServer();
  try {
    server.listen(port, host);
    await once(server, "listening");
    return null;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code ?? String(error);
  } finally {
    server.close();
  }
}

/** Returns the state of the gateway at an address; null if another program responds, or none. */
async function readinessOf(url: string): Promise<Readiness | null> {
  try {
    const response = await directFetch(`${url}/ready`, { signal: AbortSignal.timeout(RESPONSE_MS), redirect: "error" });
    const body: unknown = await response.json();
    return isRecord(body) && Array.isArray(body["checks"]) ? (body as unknown as Readiness) : null;
  } catch {
    return null;
  }
}
