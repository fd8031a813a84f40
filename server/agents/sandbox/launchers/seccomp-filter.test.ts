import { constants } from "node:os";
import { expect, test } from "vitest";
import { seccompFilter } from "./seccomp-filter.ts";

const { ENOSYS, EPERM, EAFNOSUPPORT } = constants.errno;

/** Runs the filter as the kernel does, and returns the error; 0 if the call is permitted. */
function errorOf(arch: string, abi: number, call: number, first = 0, second = 0): number {
  const program = Buffer.from(seccompFilter(arch) ?? []);
  const data = [call, abi, 0, 0, first, 1, second, 1];
  for (let at = 0, loaded = 0; ; at += 8) {
    const [code, value] = [program.readUInt16LE(at), program.readUInt32LE(at + 4)];
    if (code === 0x06) return value === 0x7fff0000 ? 0 : value - 0x50000;
    if (code === 0x20) loaded = data[value / 4] ?? Number.NaN;
    else at += 8 * program.readUInt8(at + ((code === 0x15 ? loaded === value : loaded >= value) ? 2 : 3));
  }
}

test.each([
  { arch: "x64", abi: 0xc000003e, keyctl: 250, ioctl: 16, socket: 41, personality: 135, ptrace: 101, unshare: 272 },
  { arch: "x64", abi: 0x40000003, keyctl: 288, ioctl: 54, socket: 359, personality: 136, ptrace: 26, unshare: 310 },
  { arch: "arm64", abi: 0xc00000b7, keyctl: 219, ioctl: 29, socket: 198, personality: 92, ptrace: 117, unshare: 97 },
  { arch: "arm64", abi: 0x40000028, keyctl: 311, ioctl: 54, socket: 281, personality: 136, ptrace: 26, unshare: 337 },
])("on $arch, the ABI $abi is filtered by its own numbers", ({ arch, abi, keyctl, ioctl, socket, personality, ptrace, unshare }) => {
  const error = errorOf.bind(null, arch, abi);
  expect([error(keyctl), error(ptrace), error(unshare), error(0)]).toEqual([ENOSYS, 0, 0, 0]);
  expect([error(ioctl, 0, 0x5412), error(ioctl, 0, 0x5413)]).toEqual([EPERM, 0]);
  expect([error(socket, 40), error(socket, 10)]).toEqual([EAFNOSUPPORT, 0]);
  expect([error(personality, 0x400000), error(personality, 0x40000), error(personality, 0xffffffff)]).toEqual([EPERM, 0, 0]);
});

test("other ABIs have no calls, and other processors no filter", () => {
  expect([errorOf("x64", 0xc000003e, 0x40000000), errorOf("x64", 0xc00000b7, 0)]).toEqual([ENOSYS, ENOSYS]);
  expect(seccompFilter("riscv64")).toBeUndefined();
});
