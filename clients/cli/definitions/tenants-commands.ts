import type { Options } from "../arguments.ts";
import type { Command } from "./command.ts";
import { COMMON } from "./shared-options.ts";

const ID = [{ name: "ID" }];
const DESCRIPTION = {
  name: { type: "string", value: "NAME", about: "display name" },
  note: { type: "string", value: "TEXT", about: "text that only operators see" },
} as const satisfies Options;

/** Commands for tenants and flags. */
export const TENANTS_COMMANDS: readonly Command[] = [
  {
    name: "tenants list",
    about: "for operators: list the tenants of the gateway",
    example: "diminuendo tenants list --state suspended",
    options: {
      state: {
        type: "string",
        value: "STATE",
        about: "active, suspended, archived, purging or purged (default: all)",
        choices: ["active", "suspended", "archived", "purging", "purged"],
      },
      ...COMMON,
    },
  },
  {
    name: "tenants show",
    about: "print a tenant with its totals and flags",
    example: "diminuendo tenants show acme",
    arguments: ID,
    options: COMMON,
  },
  {
    name: "tenants create",
    about: "create a tenant, and print the link for its first owner",
    example: 'diminuendo tenants create acme --name "Acme Ltd."',
    arguments: ID,
    options: { ...DESCRIPTION, ...COMMON },
  },
  {
    name: "tenants invite",
    about: "print a new link for the first owner of a tenant without members",
    example: "diminuendo tenants invite acme",
    arguments: ID,
    options: COMMON,
  },
  {
    name: "tenants update",
    about: "change the name or the note of a tenant",
    example: 'diminuendo tenants update acme --note "Trial until March."',
    arguments: ID,
    options: { ...DESCRIPTION, ...COMMON },
  },
  {
    name: "tenants suspend",
    about: "stop everything in a tenant until it is resumed",
    example: "diminuendo tenants suspend acme",
    arguments: ID,
    options: COMMON,
  },
  {
    name: "tenants resume",
    about: "resume a suspended or archived tenant",
    example: "diminuendo tenants resume acme",
    arguments: ID,
    options: COMMON,
  },
  {
    name: "tenants archive",
    about: "close a tenant, and keep its data",
    example: "diminuendo tenants archive acme",
    arguments: ID,
    options: COMMON,
  },
  {
    name: "tenants purge",
    about: "permanently remove all data of a tenant",
    example: 'diminuendo tenants purge acme --name "Acme Ltd."',
    details: "Asks for the name of the tenant, and waits until the data is gone. The purge continues if the command is interrupted.",
    arguments: ID,
    options: { name: { type: "string", value: "NAME", about: "name of the tenant, as a confirmation (default: ask)" }, ...COMMON },
  },
  { name: "flags list", about: "for operators: list the flags of the gateway", example: "diminuendo flags list", options: COMMON },
  {
    name: "flags set",
    about: "create or change a flag",
    example: "diminuendo flags set new-editor --percentage 25 --on acme",
    details: "Omitted options stay unchanged. A new flag is off for all tenants.",
    arguments: [{ name: "NAME" }],
    options: {
      percentage: { type: "string", value: "NUMBER", about: "share of the tenants for which it is on, from 0 to 100" },
      on: { type: "string", value: "TENANT", about: "tenant for which it is always on; repeat it for several", multiple: true },
      off: { type: "string", value: "TENANT", about: "tenant for which it is always off; repeat it for several", multiple: true },
      reset: { type: "string", value: "TENANT", about: "tenant that follows the percentage again; repeat it for several", multiple: true },
      description: { type: "string", value: "TEXT", about: "purpose of the flag" },
      ...COMMON,
    },
  },
  {
    name: "flags delete",
    about: "delete a flag",
    example: "diminuendo flags delete new-editor",
    arguments: [{ name: "NAME" }],
    options: COMMON,
  },
  { name: "flags enabled", about: "print the flags that are on for your tenant", example: "diminuendo flags enabled", options: COMMON },
];
