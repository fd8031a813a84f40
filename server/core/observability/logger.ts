import pino from "pino";
import { fileOutput } from "../../../packages/streams/log-output.ts";
import { mayContainSecrets, redactSecrets } from "../security/redact-secrets.ts";

/** Structured logger. Lines about a request, tenant or session contain its ID. Never log tokens. */
export type Logger = pino.Logger;

/** Fields that are always redacted, at any depth. */
const SECRET_FIELDS = new Set(["token", "authorization", "cookie", "password", "env", "apiKey"]);

/**
 * Creates a logger that writes lines of JSON.
 *
 * @param destination standard output by default
 */
export function createLogger(level: string, destination = standardOutput()): Logger {
  return pino(
    {
      level,
      base: null,
      timestamp: pino.stdTimeFunctions.isoTime,
      formatters: { level: (label) => ({ level: label }) },
      serializers: { error: serializeError },
      hooks: { streamWrite: redactLine },
    },
    destination,
  );
}

/** Returns a destination that writes to standard output and to another destination. */
export function standardOutputAnd(sink: pino.DestinationStream): pino.DestinationStream {
  const output = standardOutput();
  return {
    write(line) {
      output.write(line);
      sink.write(line);
    },
  };
}

function standardOutput(): pino.DestinationStream {
  return fileOutput(1) ?? pino.destination(1);
}

/** A timeout or an abort is a `DOMException`, from which pino would also copy the 25 constants of its class. */
function serializeError(error: Error): object {
  const fields = pino.stdSerializers.err(error);
  return error instanceof DOMException ? { type: error.name, message: fields.message, stack: fields.stack } : fields;
}

/** Redacts secrets in a line of the log. This is a safety net: callers must not log secrets in the first place. */
function redactLine(line: string): string {
  if (!mayContainSecrets(line) && !line.includes('"env"')) return line;
  const fields: unknown = JSON.parse(line, (name, value: unknown) => {
    if (SECRET_FIELDS.has(name)) return "[redacted]";
    return typeof value === "string" ? redactSecrets(value) : value;
  });
  return `${JSON.stringify(fields)}\n`;
}
