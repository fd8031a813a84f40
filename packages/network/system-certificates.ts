import type { ConnectionOptions } from "node:tls";

// An import would evaluate the lazy exports, and so read the bundled certificates.
const tls = process.getBuiltinModule("node:tls");
let state: "off" | "waiting" | "loaded" = "off";

/**
 * Lets this thread also trust the authorities of the operating system. Reading them is slow, so it waits for the first connection that
 * needs them. Node.js has no event for that, but each connection of any library calls `tls.createSecureContext`.
 */
export function trustSystemCertificates(): void {
  if (state !== "off") return;
  state = "waiting";
  const { createSecureContext } = tls;
  tls.createSecureContext = (options?: ConnectionOptions) => {
    if (state === "waiting" && !options?.ca && options?.rejectUnauthorized !== false) load();
    return createSecureContext(options);
  };
}

function load(): void {
  state = "loaded";
  try {
    tls.setDefaultCACertificates([...new Set([...tls.getCACertificates("default"), ...tls.getCACertificates("system")])]);
  } catch {
    // The usual authorities remain if a certificate is damaged.
  }
}
