import type { ByteStream } from "../../../generated/runtime/operation-types.ts";

/** A complete response. */
export interface Answer {
  status: number;
  headers: Readonly<Record<string, string>>;
  body: string;
}

/** Response to a request: a complete one, or a stream of bytes. */
export type HttpReply = (Answer & { stream?: undefined }) | { status: number; headers: Record<string, string>; stream: ByteStream };
