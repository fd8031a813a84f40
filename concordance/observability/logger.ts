import pino from "pino";
import { fileOutput } from "../../packages/streams/log-output.ts";

/** Structured log in JSON lines. Never log keys. */
export type Logger = pino.Logger;

/** @param destination defaults to standard error, because standard output announces the address */
export function createLogger(
  level: string,
  nodeId: string | null,
  destination: pino.DestinationStream = fileOutput(2) ?? pino.destination(2),
): Logger {
  return pino(
    {
      level,
      base: nodeId === null ? null : { nodeId },
      timestamp: pino.stdTimeFunctions.isoTime,
      formatters: { level: (label) => ({ level: label }) },
      serializers: { error: pino.stdSerializers.err },
    },
    destination,
  );
}
