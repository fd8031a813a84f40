import { trustSystemCertificates } from "../../../packages/network/system-certificates.ts";
import { hasProxy } from "../../../packages/network/variables.ts";
import { UsageError } from "../errors.ts";

let lastFailure: Error | null = null;

/**
 * Lets the requests to a gateway obey the proxy variables, and trust the system's certificates.
 *
 * @throws UsageError if the variables are invalid and concern the gateway
 */
export async function prepareNetwork(url: string): Promise<void> {
  trustSystemCertificates();
  if (!hasProxy(process.env)) return;
  const { isLoopbackHost } = await import("../../../packages/network/public-address.ts");
  if (isLoopbackHost(new URL(url).hostname.replace(/^\[|\]$/g, ""))) return;
  const problems = (await import("../../../packages/network/operator-proxy.ts")).proxyProblems(process.env);
  if (problems.length > 0) throw new UsageError(problems.join("\n"));
  (await import("./proxied-globals.ts")).replaceGlobals((error) => {
    lastFailure = error;
  });
}

/** Returns the proxy's last failure; null if there was none. */
export function proxyFailure(): Error | null {
  return lastFailure;
}
