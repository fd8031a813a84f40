import { fileURLToPath } from "node:url";
import type { Json } from "../trace/format.ts";
import type { HttpResponse } from "../wire/peer.ts";

/** Folder of the recordings that the suite does not replay. */
export const RECORDINGS = fileURLToPath(new URL("../recordings/", import.meta.url));

/** A recording of REST for which the gateway needs another service. Its file has the header, then one exchange per line. */
export interface ServiceRecording {
  header: { trace: string; recordedWith: string; service: { name: string; isMock: boolean } };
  exchanges: { request: { method: string; path: string; headers: Record<string, string>; body?: Json }; answer: HttpResponse }[];
}
