import { grant } from "./credit-commands.ts";
import { confirmDomain, listDomains, removeDomain } from "./domain-commands.ts";
import type { OperatorCommand } from "./operator-command.ts";
import { invite, journal, listAll, recover, release, remove, unlink } from "./operator-commands.ts";

/** Commands by the words after `diminuendo operator`. */
export const COMMANDS: ReadonlyMap<string, OperatorCommand> = new Map([
  ["invite", invite],
  ["recover", recover],
  ["unlink", unlink],
  ["release", release],
  ["list", listAll],
  ["remove", remove],
  ["journal", journal],
  ["grant", grant],
  ["domains list", listDomains],
  ["domains confirm", confirmDomain],
  ["domains remove", removeDomain],
]);
