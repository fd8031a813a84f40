import type { Attempt, Comparison, NewAttempt, RestClient } from "#sdk";
import { CommandError, UsageError } from "../../errors.ts";
import { readSettings } from "../../options/agent-settings.ts";
import { FULL_ID, MIN_ID_PREFIX_LENGTH } from "../../session-reference.ts";
import { oneLine } from "../../style.ts";

/** The files before the task. */
export const BASE = "base";
const NAME_LENGTH = 30;

/** Returns the comparison whose ID begins with a text. @throws UsageError, CommandError */
export async function findComparison(rest: RestClient, text: string): Promise<Comparison> {
  const read = async (comparisonId: string) => (await rest.comparisons.read({ comparisonId })).body;
  const prefix = text.toLowerCase();
  if (FULL_ID.test(prefix)) return read(prefix);
  if (prefix.length < MIN_ID_PREFIX_LENGTH)
    throw new UsageError(`COMPARISON must be an ID, or at least its first ${MIN_ID_PREFIX_LENGTH} characters.`);
  const [found, other] = (await Array.fromAsync(rest.comparisons.list())).filter(({ id }) => id.startsWith(prefix));
  if (found === undefined)
    throw new CommandError(`No comparison has an ID that begins with ${text}. List them with: diminuendo compare list`);
  if (other !== undefined) throw new UsageError(`Several comparisons have an ID that begins with ${text}. Give more of it.`);
  return read(found.id);
}

/** Returns the letter of the attempt at a position. Pure. */
export function attemptLetter(index: number): string {
  return String.fromCharCode("A".charCodeAt(0) + index);
}

/** Returns the letter and the name of an attempt. Pure. */
export function attemptLabel({ name }: Attempt, index: number): string {
  return `${attemptLetter(index)} ${oneLine(name, NAME_LENGTH)}`;
}

/** Finds an attempt by its letter, or else by its name or the prefix of its session's ID. Pure. @throws UsageError */
export function findAttempt({ attempts }: Comparison, text: string): Attempt {
  const lettered = attempts.find((_, index) => attemptLetter(index) === text.toUpperCase());
  if (lettered !== undefined) return lettered;
  const [found, other] = attempts.filter(
    ({ name, sessionId }) => name === text || (text.length >= MIN_ID_PREFIX_LENGTH && sessionId.startsWith(text.toLowerCase())),
  );
  if (found !== undefined && other === undefined) return found;
  throw new UsageError(
    `${text} names ${found ? "several attempts" : "no attempt"}. Give the letter of one: ${attempts.map(attemptLabel).join(", ")}.`,
  );
}

/** Returns `base`, or the session ID of the attempt that a text names. Pure. @throws UsageError */
export function findSide(comparison: Comparison, text: string): string {
  return text.toLowerCase() === BASE ? BASE : findAttempt(comparison, text).sessionId;
}

/** Reads a value of `--agent`, such as `codex,mode=auto,name=Fast`. Pure. @throws UsageError */
export function readAttempt(text: string): NewAttempt {
  const [agentType = "", ...pairs] = text.split(/,(?=[^,=]+=)/);
  if (!/^[^,=]+$/.test(agentType))
    throw new UsageError(`--agent must have the form TYPE[,ID=VALUE…], not ${text}. Repeat it for each attempt.`);
  const [name, mode] = ["name=", "mode="].map((key) => pairs.findLast((pair) => pair.startsWith(key))?.slice(key.length));
  const option = pairs.filter((pair) => !/^(name|mode)=/.test(pair));
  return { agentType, ...(name !== undefined && { name }), ...readSettings({ mode, option }) };
}
