import { type ExecFileException, execFile } from "node:child_process";
import { promisify } from "node:util";

const TIMEOUT_MS = 10_000;
/** The application for macOS does not put its command on the PATH. */
const MAC_FOLDER = "/Applications/Tailscale.app/Contents/MacOS";
const HTTPS_PORTS = ["443", "8443", "8444", "8445", "8446"];

/** Output of `tailscale serve status --json`. */
interface ServeConfig {
  readonly TCP?: Record<string, unknown>;
  /** By `HOST:PORT`, and then by path. */
  readonly Web?: Record<string, { Handlers?: Record<string, { Proxy?: string }> }>;
  readonly Foreground?: Record<string, ServeConfig>;
}

/** Returns the URL to which a tunnel has to forward. */
export function targetOf(port: number): string {
  return `http://127.0.0.1:${port}`;
}

/**
 * Routes an HTTPS port of Tailscale to a local port, and returns its origin. A new route takes an unused HTTPS port, so that the user's
 * other routes stay as they are and do not share its origin.
 *
 * @param earlier local port of an earlier call, whose route is reused
 * @param mayAdd whether to add a route if there is none
 * @throws Error with a message for the user
 */
export async function serveByTailscale(port: number, earlier: number, mayAdd: boolean): Promise<string> {
  const status = JSON.parse(await tailscale("status", "--json", "--peers=false")) as {
    BackendState: string;
    CertDomains?: string[] | null;
  };
  if (status.BackendState !== "Running") throw new Error("Tailscale is not connected. Run tailscale up.");
  const host = status.CertDomains?.[0];
  // Without this check, `tailscale serve` would wait until somebody enables it.
  if (host === undefined) throw new Error("Enable HTTPS certificates on the DNS page of Tailscale's admin console.");
  const config: ServeConfig = JSON.parse(await tailscale("serve", "status", "--json")) ?? {};
  const used = [config, ...Object.values(config.Foreground ?? {})].flatMap(({ TCP = {} }) => Object.keys(TCP));
  const own = used.find((one) => config.Web?.[`${host}:${one}`]?.Handlers?.["/"]?.Proxy === targetOf(earlier));
  const https = own ?? HTTPS_PORTS.find((one) => mayAdd && !used.includes(one));
  if (https === undefined) throw new Error("Tailscale has no port for the gateway. See tailscale serve status.");
  if (own === undefined || port !== earlier) await tailscale("serve", "--bg", `--https=${https}`, targetOf(port));
  return new URL(`https://${host}:${https}`).origin;
}

async function tailscale(...args: string[]): Promise<string> {
  const env = { ...process.env, PATH: `${process.env["PATH"]}:${MAC_FOLDER}` };
  const { stdout } = await promisify(execFile)("tailscale", args, { env, timeout: TIMEOUT_MS }).catch((error: ExecFileException) => {
    throw new Error(error.code === "ENOENT" ? "Tailscale is not installed." : `Tailscale failed: ${error.stderr || "It did not respond."}`);
  });
  return stdout;
}
