import { isUtf8 } from "node:buffer";
import type { Readable } from "node:stream";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import { UsageError } from "../../errors.ts";

/** Time in which input has to begin, in ms. Many programs start commands with a pipe that they neither use nor close. */
const TIMEOUT_MS = 3000;
/** Limits the memory that an endless input takes. */
const MAX_MIB = 64;

interface ReadOptions {
  /** Whether to wait for input that does not begin in time. */
  readonly waits: boolean;
  readonly warn: (message: string) => void;
  readonly timeoutMs?: number;
}

/** Reads the input that accompanies a prompt, up to its end. Returns nothing if it does not begin in time. @throws UsageError */
export async function readPipedInput(input: Readable, { waits, warn, timeoutMs = TIMEOUT_MS }: ReadOptions): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let size = 0;
  let isAbandoned = false;
  const timer = setTimeout(() => {
    if (waits) return;
    isAbandoned = size === 0;
    if (isAbandoned) input.destroy();
    else warn("Waiting for the end of standard input …");
  }, timeoutMs);
  try {
    for await (const chunk of input as AsyncIterable<Buffer>) {
      size += chunk.length;
      if (size > MAX_MIB * 2 ** 20) throw new UsageError(`Standard input exceeds ${MAX_MIB} MiB. Save it in a file, and use --attach.`);
      chunks.push(chunk);
    }
  } catch (error) {
    if (!isAbandoned) throw error;
    warn(`Standard input was silent for ${timeoutMs / 1000} s and is not sent. --stdin waits for it; < /dev/null skips it.`);
  } finally {
    clearTimeout(timer);
  }
  return Buffer.concat(chunks);
}

/** Adds input to a prompt: below its text, or as a file if it is too long for that or is not text. Pure. */
export function withInput(prompt: string, input: Buffer): { text: string; file?: File } {
  const asFile = (name: string, type: string) => ({ text: prompt, file: new File([new Uint8Array(input)], name, { type }) });
  if (!isUtf8(input) || input.includes(0)) return asFile("stdin.bin", "");
  const added = input.toString().trimEnd();
  const text = added === "" ? prompt : `${prompt}\n\n${added}`;
  return added === "" || text.length <= SCALARS.Prompt.maxLength ? { text } : asFile("stdin.txt", "text/plain");
}
