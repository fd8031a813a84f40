/**
 * Headers of a streamed response. They stop proxies from buffering it: `no-transform` those that compress, `X-Accel-Buffering`
 * nginx.
 */
export const STREAM_HEADERS = { "cache-control": "no-cache, no-transform", "x-accel-buffering": "no" } as const;
