import { isIPv4 } from "node:net";
import type { Duplex } from "node:stream";
import { LRUCache } from "lru-cache";
import { canonicalHost } from "../../../../packages/network/endpoint.ts";
import { isLoopbackHost, isPublicAddress } from "../../../../packages/network/public-address.ts";

/** Maximum number of names that keep their address. */
const MAX_NAMES = 4096;
const HEADER_BYTES = 12;
const TYPE_A = 1;
/** Flags of a response with recursion, and its code for an unknown name. */
const RESPONSE = 0x8180;
const NXDOMAIN = 3;
/** An A record for the name in the question, valid for a minute, up to its address. */
const RECORD = [0xc0, HEADER_BYTES, 0, TYPE_A, 0, 1, 0, 0, 0, 60, 0, 4];

/** See `NetworkPolicy.addressesOf`. */
export type Lookup = (name: string) => Promise<readonly string[] | undefined>;

/** The DNS server of a sandbox. Each name gets an IPv4 address to itself, so that rules by name apply to connections. No query is forwarded. */
export class NameServer {
  readonly #lookup: Lookup;
  /** By name. */
  readonly #addresses = new LRUCache<string, string>({ max: MAX_NAMES, dispose: (address) => this.#names.delete(address) });
  readonly #names = new Map<string, string>();
  #invented = 0;

  constructor(lookup: Lookup) {
    this.#lookup = lookup;
  }

  nameOf(address: string): string | undefined {
    return this.#names.get(address);
  }

  /** Answers the queries of a TCP connection. Rejects if one is malformed. */
  async serve(connection: Duplex): Promise<void> {
    let unread = Buffer.alloc(0);
    for await (const chunk of connection.iterator({ destroyOnReturn: false })) {
      unread = Buffer.concat([unread, chunk]);
      while (unread.length >= 2 && unread.length >= 2 + unread.readUInt16BE()) {
        const end = 2 + unread.readUInt16BE();
        const response = await this.#answer(unread.subarray(2, end));
        await new Promise((written) => connection.write(Buffer.concat([words(response.length), response]), written));
        unread = unread.subarray(end);
      }
    }
    connection.end();
  }

  async #answer(query: Buffer): Promise<Buffer> {
    const labels: string[] = [];
    let at = HEADER_BYTES;
    for (let length = query.readUInt8(at++); length > 0; length = query.readUInt8(at++)) {
      labels.push(query.toString("latin1", at, at + length));
      at += length;
    }
    const address = await this.#addressOf(canonicalHost(labels.join(".")));
    const records =
      address !== null && query.readUInt16BE(at) === TYPE_A ? [Buffer.from([...RECORD, ...address.split(".").map(Number)])] : [];
    const header = words(query.readUInt16BE(), RESPONSE + (address === null ? NXDOMAIN : 0), 1, records.length, 0, 0);
    return Buffer.concat([header, query.subarray(HEADER_BYTES, at + 4), ...records]);
  }

  /** A name that may not be looked up also gets an address, because the notice of its rejection needs the port. */
  async #addressOf(name: string | null): Promise<string | null> {
    if (name === null || /\.(in-addr|ip6)\.arpa$/.test(name)) return null;
    if (isLoopbackHost(name)) return "127.0.0.1";
    const found = this.#addresses.has(name) ? undefined : await this.#lookup(name).catch(() => undefined);
    if (found?.length === 0) return null;
    // Its own address where possible, because programs that guard against SSRF reject the invented ones.
    const own = found?.find((address) => isIPv4(address) && isPublicAddress(address) && !this.#names.has(address));
    const address = this.#addresses.get(name) ?? own ?? this.#invent();
    this.#addresses.set(name, address);
    this.#names.set(address, name);
    return address;
  }

  /** Returns a free address of the range that RFC 2544 reserves for benchmarks. */
  #invent(): string {
    for (;;) {
      const address = `198.19.${words(++this.#invented).join(".")}`;
      if (!this.#names.has(address)) return address;
    }
  }
}

/** Encodes the lower 16 bits of each number in network byte order. */
function words(...numbers: number[]): Buffer {
  return Buffer.from(numbers.flatMap((number) => [number >> 8, number]));
}
