import type { AcpAgent } from "../../../../generated/gateway/types.ts";
import { redactSecrets } from "../../../core/security/redact-secrets.ts";
import { SecretValues } from "../../../core/security/secret-values.ts";

/** Shorter values are not treated as secrets, because they occur in ordinary text. */
const MIN_LENGTH = 4;
/** Common values that are not secret. */
const PLAIN = /^(?:true|false|\d{1,5})$/i;
/** An option whose value is a secret: `--api-key VALUE`, `--token=VALUE`. */
const SECRET_OPTION = /^-.*(?:key|token|secret|passw|credential|auth)[\w-]*(?:=(.*))?$/is;

/** Removes the secrets of an agent's configuration, and any other text that looks like a secret, from its output. */
export class ConfiguredSecrets {
  readonly #values: SecretValues;

  /**
   * @param environment environment of the gateway, from which `passEnv` selects variables
   * @param provided secrets that the agent receives from its tenant
   */
  constructor({ args = [], env = {}, passEnv = [] }: AcpAgent, environment: Readonly<NodeJS.ProcessEnv>, provided: readonly string[] = []) {
    const configured = [...Object.values(env), ...passEnv.flatMap((name) => environment[name] ?? []), ...args.flatMap(secretIn)];
    this.#values = new SecretValues([...provided, ...configured.filter((value) => !PLAIN.test(value.trim()))], MIN_LENGTH);
  }

  /** @param text a line, which may have been truncated within a secret */
  remove(text: string): string {
    return redactSecrets(this.#values.remove(text));
  }
}

function secretIn(arg: string, index: number, args: readonly string[]): string[] {
  const option = SECRET_OPTION.exec(arg);
  if (option === null) return [];
  const value = option[1] ?? args[index + 1];
  return value === undefined || value.startsWith("-") ? [] : [value];
}
