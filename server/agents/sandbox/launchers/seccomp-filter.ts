import { constants } from "node:os";
import { readProc } from "../../process/process-table.ts";

/*
 * Denies the system calls that Flatpak denies, except those for namespaces, mounts and `chroot`, which the sandboxes of agents and browsers
 * need, and `ptrace`, which debuggers and sanitizers need.
 */

/** Values of `AUDIT_ARCH_…` for x86-64, i386, AArch64 and 32-bit Arm. */
const ABIS = [0xc000003e, 0x40000003, 0xc00000b7, 0x40000028];
/** Positions in `ABIS` by `process.arch`. */
const ABIS_OF: Readonly<Record<string, readonly number[]>> = { x64: [0, 1], arm64: [2, 3] };
/** Calls from this number on belong to the ABI x32. */
const X32 = 0x40000000;

/** Numbers of a call, in the order of `ABIS`. */
type Numbers = readonly (number | null)[];

/** These fail with `ENOSYS`, which programs expect from a kernel that was built without them. */
const DENIED: Readonly<Record<string, Numbers>> = {
  syslog: [103, 103, 116, 103],
  uselib: [134, 86, null, 86],
  acct: [163, 51, 89, 51],
  quotactl: [179, 131, 60, 131],
  quotactl_fd: [443, 443, 443, 443],
  add_key: [248, 286, 217, 309],
  request_key: [249, 287, 218, 310],
  keyctl: [250, 288, 219, 311],
  mbind: [237, 274, 235, 319],
  get_mempolicy: [239, 275, 236, 320],
  set_mempolicy: [238, 276, 237, 321],
  migrate_pages: [256, 294, 238, 400],
  move_pages: [279, 317, 239, 344],
  modify_ldt: [154, 123, null, null],
  perf_event_open: [298, 336, 241, 364],
  // It could start a process in the cgroup that has the sandbox's limits, even through a read-only mount.
  clone3: [435, 435, 435, 435],
};

interface ArgumentRule {
  readonly numbers: Numbers;
  readonly argument: number;
  readonly values: readonly number[];
  /** Errors for those values and for all others. 0 permits the call. */
  readonly errors: readonly [listed: number, others: number];
}

const { ENOSYS, EPERM, EAFNOSUPPORT } = constants.errno;
const BY_ARGUMENT: Readonly<Record<string, ArgumentRule>> = {
  // TIOCSTI and TIOCLINUX type into a terminal.
  ioctl: { numbers: [16, 54, 29, 54], argument: 1, values: [0x5412, 0x541c], errors: [EPERM, 0] },
  // Linux with 64 or 32 bits, also without random addresses as for debuggers and sanitizers, and the query.
  personality: { numbers: [135, 136, 92, 136], argument: 0, values: [0, 8, 0x40000, 0x40008, 0xffffffff], errors: [0, EPERM] },
  // Unix, IPv4, IPv6 and netlink.
  socket: { numbers: [41, 359, 198, 281], argument: 0, values: [1, 2, 10, 16], errors: [0, EAFNOSUPPORT] },
};

/** An instruction of classic BPF. */
type Instruction = readonly [code: number, skipIfTrue: number, skipIfFalse: number, value: number];
const CODE = { load: 0x20, equals: 0x15, isAtLeast: 0x35, return: 0x06 };
/** Offsets in `seccomp_data`. A load gets the lower half of an argument, and the kernel ignores the upper half of those above. */
const OFFSET = { call: 0, abi: 4, arguments: 16 };
const ACTION = { allow: 0x7fff0000, fail: 0x00050000 };

/** Returns the filter for this machine; undefined if its kernel or its processor has none. */
export function machineFilter(): Uint8Array | undefined {
  return readProc("self/status").includes("\nSeccomp:") ? seccompFilter(process.arch) : undefined;
}

/** Returns the program for `bwrap --seccomp`; undefined for a processor whose calls are not listed. Pure. */
export function seccompFilter(arch: string): Uint8Array | undefined {
  const sections = ABIS_OF[arch]?.flatMap((abi) => when(ABIS[abi], rulesOf(abi)));
  if (sections === undefined) return undefined;
  const program = [load(OFFSET.abi), ...sections, finish(ENOSYS)];
  return new Uint8Array(Uint32Array.from(program.flatMap(([code, yes, no, value]) => [code | (yes << 16) | (no << 24), value])).buffer);
}

function rulesOf(abi: number): Instruction[] {
  return [
    load(OFFSET.call),
    ...Object.values(BY_ARGUMENT).flatMap(({ numbers, argument, values, errors: [listed, others] }) =>
      when(numbers[abi], [
        load(OFFSET.arguments + 8 * argument),
        ...values.flatMap((value) => when(value, [finish(listed)])),
        finish(others),
      ]),
    ),
    ...Object.values(DENIED).flatMap((numbers) => when(numbers[abi], [finish(ENOSYS)])),
    ...when(X32, [finish(ENOSYS)], CODE.isAtLeast),
    finish(0),
  ];
}

function when(value: number | null | undefined, body: readonly Instruction[], test = CODE.equals): Instruction[] {
  return typeof value === "number" ? [[test, 0, body.length, value], ...body] : [];
}

function load(offset: number): Instruction {
  return [CODE.load, 0, 0, offset];
}

function finish(error: number): Instruction {
  return [CODE.return, 0, 0, error === 0 ? ACTION.allow : ACTION.fail | error];
}
