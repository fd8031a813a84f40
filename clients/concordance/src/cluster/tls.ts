/** Certificates of authorities as PEM, or a function that returns the current ones. */
export type Authorities = string | Uint8Array | (() => string | Uint8Array);

/** Returns the authorities for a new connection with TLS; undefined for those of Node.js. Never throws. */
export type Trust = () => string | undefined;

/**
 * Decides once for all nodes whether to use TLS, so that no address learned from the cluster leads to plain text.
 *
 * @returns null for plain text
 * @throws TypeError if the options contradict each other, or `ca` has no certificate
 */
export function readTrust(addresses: readonly string[], ca: Authorities | undefined): Trust | null {
  if (ca === undefined && !addresses.some((address) => address.startsWith("https://"))) return null;
  const plain = addresses.find((address) => address.startsWith("http://"));
  if (plain !== undefined) throw new TypeError(`${plain} cannot be combined with TLS. Use https:// for all nodes.`);
  if (ca === undefined) return () => undefined;
  let current = certificatesOf(ca);
  return () => {
    try {
      current = certificatesOf(ca);
    } catch {
      // Keep the previous ones: a file may be missing or empty while it is replaced.
    }
    return current;
  };
}

function certificatesOf(ca: Authorities): string {
  const pem = Buffer.from(typeof ca === "function" ? ca() : ca).toString();
  if (!pem.includes("CERTIFICATE-----")) throw new TypeError("ca must contain certificates in PEM format, not the path of a file.");
  // OpenSSL skips the certificates of files that were joined without a line break.
  return pem.replaceAll("----------", "-----\n-----");
}

/** Describes why a connection failed, in place of the messages of OpenSSL. */
export function connectionProblem({ code = "", message }: Error & { code?: string | undefined }): string {
  if (/wrong version number|packet length too long/.test(message)) return "it does not use TLS";
  if (/SELF_SIGNED|^UNABLE_TO_|CERT_SIGNATURE/.test(code)) return `its certificate is not signed by a trusted authority (${code})`;
  return message || code || "the connection failed";
}
