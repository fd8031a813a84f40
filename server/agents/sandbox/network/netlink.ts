/*
 * Messages that configure a network namespace, with the numbers of the kernel's headers `rtnetlink.h` and `nf_tables.h`. The program `nft`
 * cannot replace them: since version 1.1, it rejects a rule that computes an address from a port. Pure.
 */

/** Attributes by type. A number has 32 bits in network byte order, and an array has list elements. */
interface Attributes {
  readonly [type: number]: number | string | Buffer | Attributes | Attributes[];
}

/** The messages for one socket. */
export interface NetlinkRequest {
  readonly protocol: number;
  readonly messages: Buffer;
}

/** The instructions of a rule, or of a part of one. */
export type Rule = Attributes[];

/** An address family with the size and the position of a packet's destination, and the key of that in the connection tracker. */
export const IPV4 = { id: 2, bytes: 4, offset: 16, trackerKey: 20 };
export const IPV6 = { id: 10, bytes: 16, offset: 24, trackerKey: 22 };
export type Family = typeof IPV4;

const PROTOCOLS = { route: 0, netfilter: 12 };
const TYPES = { begin: 16, end: 17, address: 20, route: 24, table: 0xa00, chain: 0xa03, rule: 0xa06 };
const HOOKS = { output: 3, postrouting: 4 };
const HEADERS = { network: 1, transport: 2 };
const REGISTERS = { verdict: 0, value: 1, port: 2 };
/** `NLM_F_REQUEST | NLM_F_CREATE | NLM_F_APPEND`. The kernel responds only with errors. */
const FLAGS = 0xc01;
const LOOPBACK_INDEX = native(Uint32Array.of(1));
const TABLE = "sandbox";

export const DROP = instruction("immediate", { 1: REGISTERS.verdict, 2: { 2: { 1: 0 } } });
export const ACCEPT = instruction("immediate", { 1: REGISTERS.verdict, 2: { 2: { 1: 1 } } });
/** `meta l4proto tcp` */
export const IS_TCP = [...instruction("meta", { 1: REGISTERS.value, 2: 16 }), ...equals([6])];

/** `daddr PREFIX` */
export function isTo({ offset }: Family, prefix: number[]): Rule {
  return [...load("network", offset, prefix.length), ...equals(prefix)];
}

/** `dnat to ADDRESS:PORT`, where the address begins with a prefix of two bytes and the original port. */
export function redirect({ id, bytes }: Family, prefix: number[], port: number): Rule {
  const address = (start: number[]) => ({ 1: Buffer.concat([Buffer.from(start)], bytes) });
  return [
    ...load("transport", 0, bytes),
    ...instruction("bitwise", { 1: REGISTERS.value, 2: REGISTERS.value, 3: bytes, 4: address([0, 0, 255, 255]), 5: address(prefix) }),
    ...instruction("immediate", { 1: REGISTERS.port, 2: { 1: Buffer.of(port >> 8, port) } }),
    ...instruction("nat", { 1: 1, 2: id, 3: REGISTERS.value, 5: REGISTERS.port }),
  ];
}

/** `snat to ct original daddr` */
export function fromOriginalDestination({ id, trackerKey }: Family): Rule {
  return [
    ...instruction("ct", { 1: REGISTERS.value, 2: trackerKey, 3: Buffer.of(0) }),
    ...instruction("nat", { 1: 0, 2: id, 3: REGISTERS.value }),
  ];
}

/** Creates a table with a NAT chain for each hook, in one transaction. */
export function natTable({ id }: Family, chains: Record<keyof typeof HOOKS, Rule[]>): NetlinkRequest {
  // The last byte is the subsystem of nftables.
  const add = (type: keyof typeof TYPES, attributes: Attributes = {}) => message(type, [id, 0, 0, 10], attributes);
  const content = (["output", "postrouting"] as const).flatMap((name) => [
    add("chain", { 1: TABLE, 3: name, 4: { 1: HOOKS[name], 2: 0 }, 7: "nat" }),
    ...chains[name].map((rule) => add("rule", { 1: TABLE, 2: name, 4: rule })),
  ]);
  return { protocol: PROTOCOLS.netfilter, messages: Buffer.concat([add("begin"), add("table", { 1: TABLE }), ...content, add("end")]) };
}

/** `ip address add ADDRESS/32 dev lo` */
export function loopbackAddress(address: number[]): NetlinkRequest {
  return { protocol: PROTOCOLS.route, messages: message("address", [IPV4.id, 32, 0, 0, ...LOOPBACK_INDEX], { 2: Buffer.from(address) }) };
}

/** `ip route add default dev lo table main`. For IPv6 its type is `local`, because the kernel would make any other unreachable. */
export function defaultRoute(family: Family): NetlinkRequest {
  const header = [family.id, 0, 0, 0, 254, 3, 253, family === IPV6 ? 2 : 1, 0, 0, 0, 0];
  return { protocol: PROTOCOLS.route, messages: message("route", header, { 4: LOOPBACK_INDEX }) };
}

function load(header: keyof typeof HEADERS, offset: number, bytes: number): Rule {
  return instruction("payload", { 1: REGISTERS.value, 2: HEADERS[header], 3: offset, 4: bytes });
}

function equals(bytes: number[]): Rule {
  return instruction("cmp", { 1: REGISTERS.value, 2: 0, 3: { 1: Buffer.from(bytes) } });
}

function instruction(name: string, attributes: Attributes): Rule {
  return [{ 1: name, 2: attributes }];
}

function message(type: keyof typeof TYPES, header: number[], attributes: Attributes): Buffer {
  const rest = Buffer.concat([native(Uint16Array.of(TYPES[type], FLAGS)), Buffer.alloc(8), Buffer.from(header), encode(attributes)]);
  return Buffer.concat([native(Uint32Array.of(4 + rest.length)), rest]);
}

function encode(value: Attributes[number]): Buffer {
  if (Buffer.isBuffer(value)) return value;
  if (typeof value === "number") return Buffer.of(value >> 24, value >> 16, value >> 8, value);
  if (typeof value === "string") return Buffer.from(`${value}\0`);
  if (Array.isArray(value)) return Buffer.concat(value.map((element) => encode({ 1: element })));
  const parts = Object.entries(value).flatMap(([type, inner]) => {
    const content = encode(inner);
    return [native(Uint16Array.of(4 + content.length, Number(type))), content, Buffer.alloc(-content.length & 3)];
  });
  return Buffer.concat(parts);
}

function native(numbers: Uint16Array | Uint32Array): Buffer {
  return Buffer.from(numbers.buffer);
}
