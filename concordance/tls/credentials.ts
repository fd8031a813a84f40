import { once } from "node:events";
import { duplexPair } from "node:stream";
import type { DetailedPeerCertificate, SecureContext } from "node:tls";
import { UNKNOWN_AUTHORITY } from "../../packages/network/tls-errors.ts";

/** An `import` would also load the public authorities, in nodes without TLS too. */
const { connect, createSecureContext, TLSSocket } = process.getBuiltinModule("node:tls");

/** Contents of a node's TLS files, as PEM. */
export interface Pems {
  readonly cert: string;
  readonly key: string;
  /** Undefined for the authorities of Node.js. */
  readonly ca: string | undefined;
}

/** A verified certificate with its key, and the trusted authorities. */
export interface Credentials {
  /** Context of incoming connections. */
  readonly identity: SecureContext;
  /** Context of connections to other nodes. */
  readonly trust: SecureContext;
  /** Expiry of the node's certificate, and the earliest one of the authorities above it, in Unix ms. */
  readonly expiresAt: { readonly node: number; readonly authority: number };
}

/**
 * Verifies the files as another node would, by a handshake in memory: the key, the chain, the dates, the purpose and the name.
 *
 * @param host host at which others reach this node
 * @throws Error with the reason and the remedy
 */
export async function verifiedCredentials({ cert, key, ca }: Pems, host: string): Promise<Credentials> {
  const [near, far] = duplexPair();
  try {
    const identity = createSecureContext({ cert, key });
    const trust = createSecureContext({ ca });
    const client = connect({ socket: near, host, secureContext: trust, rejectUnauthorized: true }).on("error", () => undefined);
    new TLSSocket(far, { isServer: true, secureContext: identity }).on("error", (error) => client.destroy(error));
    await once(client, "secureConnect");
    const [node = 0, ...above] = expiries(client.getPeerCertificate(true));
    return { identity, trust, expiresAt: { node, authority: above.length === 0 ? node : Math.min(...above) } };
  } catch (error) {
    throw new Error(explain(error as NodeJS.ErrnoException, host));
  } finally {
    near.destroy();
    far.destroy();
  }
}

function expiries(certificate: DetailedPeerCertificate): number[] {
  const { valid_to, issuerCertificate: issuer } = certificate;
  return [Date.parse(valid_to), ...(!issuer || issuer === certificate ? [] : expiries(issuer))];
}

function explain({ code = "", message, reason = message }: NodeJS.ErrnoException & { reason?: string }, host: string): string {
  if (/KEY_\w+_MISMATCH|HANDSHAKE_FAILURE|NO_SUITABLE_SIGNATURE/.test(code))
    return "The key of --tls-key does not belong to the first certificate of --tls-cert.";
  if (code === "ERR_TLS_CERT_ALTNAME_INVALID")
    return `The certificate of --tls-cert is not valid for ${host}. Add that name to it, or set --advertise to one of its names.`;
  if (UNKNOWN_AUTHORITY.test(code))
    return "The certificate of --tls-cert is not trusted. Put its root authority into --tls-ca, and intermediate ones after the certificate.";
  return `The files of --tls-cert and --tls-key cannot be used: ${reason}.`;
}
