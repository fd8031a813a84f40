import type { GatewayError } from "#sdk";

/** Words for the fields of a request, by their names in the API. */
export type FieldNames = Readonly<Record<string, string>>;

/** Returns the reason for which the gateway rejected a change, after the rule of the field if one is invalid. Pure. */
export function rejectionText(error: unknown, names: FieldNames = {}): string {
  const { code, message, details: [detail] = [] } = error as Error & Partial<GatewayError>;
  // Items of lists have no name of their own.
  const field = detail?.path.split("/").findLast((name) => !/^\d*$/.test(name)) ?? "body";
  const reason = message.endsWith("does not match its schema.") ? "" : message;
  const isNamed = Object.hasOwn(names, field);
  if (detail === undefined || (reason !== "" && !isNamed && (code !== "INVALID_MESSAGE" || field === "body"))) return message;
  const name = (isNamed ? names[field] : undefined) ?? field;
  if (!reason.includes(detail.message)) return `${name} ${detail.message}. ${reason}`.trim();
  return isNamed ? reason.replace(`The ${field} `, `${name} `) : reason;
}
