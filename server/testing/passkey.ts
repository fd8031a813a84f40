import { createHash, generateKeyPairSync, randomBytes, sign } from "node:crypto";

/** Flags of authenticator data (https://www.w3.org/TR/webauthn-2/#sctn-authenticator-data). */
const PRESENT_AND_VERIFIED = 0x05;
const HAS_CREDENTIAL = 0x40;
/** CBOR of an Ed25519 key in COSE, up to its 32 bytes. */
const KEY_START = Buffer.from("a4010103272006215820", "hex");
/** CBOR of `{ fmt: "none", attStmt: {}, authData }`, up to the length of the data. */
const ATTESTATION_START = Buffer.from("\xa3\x63fmt\x64none\x67attStmt\xa0\x68authData\x58", "latin1");

const sha256 = (data: string | Buffer) => createHash("sha256").update(data).digest();

/** A passkey with its authenticator. Returns the answers of a browser, as JSON. */
export class Passkey {
  readonly #url: URL;
  readonly #id = randomBytes(16);
  readonly #keys = generateKeyPairSync("ed25519");

  constructor(origin: string) {
    this.#url = new URL(origin);
  }

  /** Answers the options of a registration. */
  create({ challenge }: { challenge: string }): object {
    const key = Buffer.from(this.#keys.publicKey.export({ format: "jwk" }).x ?? "", "base64url");
    const model = Buffer.alloc(16);
    const data = Buffer.concat([this.#data(HAS_CREDENTIAL), model, Buffer.of(0, this.#id.length), this.#id, KEY_START, key]);
    const attestationObject = Buffer.concat([ATTESTATION_START, Buffer.of(data.length), data]);
    return this.#credential({ clientDataJSON: this.#clientData("create", challenge), attestationObject });
  }

  /** Answers the options of a sign-in. */
  get({ challenge }: { challenge: string }): object {
    const [authenticatorData, clientDataJSON] = [this.#data(0), this.#clientData("get", challenge)];
    const signature = sign(null, Buffer.concat([authenticatorData, sha256(clientDataJSON)]), this.#keys.privateKey);
    return this.#credential({ authenticatorData, clientDataJSON, signature });
  }

  /** Its counter is always 0, like that of a passkey that is synchronized between devices. */
  #data(flags: number): Buffer {
    return Buffer.concat([sha256(this.#url.hostname), Buffer.of(PRESENT_AND_VERIFIED | flags, 0, 0, 0, 0)]);
  }

  #clientData(type: string, challenge: string): Buffer {
    return Buffer.from(JSON.stringify({ type: `webauthn.${type}`, challenge, origin: this.#url.origin }));
  }

  #credential(fields: Record<string, Buffer>): object {
    const id = this.#id.toString("base64url");
    const response = Object.fromEntries(Object.entries(fields).map(([name, bytes]) => [name, bytes.toString("base64url")]));
    return { id, rawId: id, type: "public-key", response, clientExtensionResults: {} };
  }
}
