import { randomUUID } from "node:crypto";
import { generate } from "selfsigned";

/** A certificate and its private key, as PEM. */
export interface KeyPair {
  readonly cert: string;
  readonly key: string;
}

const DAY_MS = 86_400_000;
const KIND = { keyType: "ec", algorithm: "sha256" } as const;

/** Creates an authority: a root, or an intermediate one below `ca`. */
export async function createAuthority(ca?: KeyPair): Promise<KeyPair> {
  const { cert, private: key } = await generate([{ name: "commonName", value: randomUUID() }], {
    ...KIND,
    ...(ca && { ca }),
    extensions: [{ name: "basicConstraints", cA: true }],
  });
  return { cert, key };
}

/** Creates the certificate of a node, which is valid for a number of days from now. */
export async function createCertificate(ca: KeyPair, { ip = "127.0.0.1", days = 1 } = {}): Promise<KeyPair> {
  const { cert, private: key } = await generate([{ name: "commonName", value: "node" }], {
    ...KIND,
    ca,
    notBeforeDate: new Date(Date.now() - 2 * DAY_MS),
    notAfterDate: new Date(Date.now() + days * DAY_MS),
    extensions: [{ name: "subjectAltName", altNames: [{ type: 7, ip }] }],
  });
  return { cert, key };
}
