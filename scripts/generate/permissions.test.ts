import { expect, test } from "vitest";
import { ACP_METHOD_NEEDS, CONFIG_SCOPE_NEEDS } from "../../generated/gateway/access-tables.ts";
import { MESSAGES } from "../../generated/gateway/messages.ts";
import { PERMISSIONS_OF, ROLES } from "../../generated/gateway/permissions.ts";
import { ROUTES, type RouteRow } from "../../generated/gateway/routes.ts";
import { CONCORDANCE } from "../../spec/test/concordance-model.ts";
import { GATEWAY } from "../../spec/test/gateway-model.ts";

/** Returns the callers of an endpoint. A stored answer must hold no secret, so a change that stores none is marked. */
function accessTo({ authenticated, forOperators, permission, furtherPermissions, stepUp, method, idempotent }: RouteRow): string {
  const callers = !authenticated
    ? "no token"
    : forOperators
      ? "operators"
      : [permission ?? "any token", ...furtherPermissions].join(" and ");
  return `${callers}${stepUp ? ", recent sign-in" : ""}${method !== "GET" && !idempotent ? ", answer not stored" : ""}`;
}

function section(title: string, rows: (readonly [name: string, access: unknown])[]): string {
  return `# ${title}\n${rows.map(([name, access]) => `${name.padEnd(32)} ${String(access) || "-"}\n`).join("")}`;
}

// `spec:diff` accepts wider access, because it breaks no client. After a change, run this file with `--update` and review the difference.
test("access to every call is as reviewed", async () => {
  const rolesWith = (permission: string) => ROLES.filter((role) => (PERMISSIONS_OF[role] as readonly string[]).includes(permission));
  const messages = Object.values(MESSAGES).map(({ type, permission, furtherPermissions = [], permissionWhen }) => {
    return [
      type,
      [permissionWhen === null ? (permission ?? "") : JSON.stringify(permissionWhen), ...furtherPermissions].join(" and "),
    ] as const;
  });
  const sections = [
    section(
      "Roles by permission",
      GATEWAY.permissions.map(({ value }) => [value, rolesWith(value)]),
    ),
    section(
      "Endpoints",
      ROUTES.map((row) => [row.operation, accessTo(row)]),
    ),
    section("Messages", messages),
    section("Open to visitors", [
      ["endpoints", ROUTES.filter((row) => row.forVisitors).map((row) => row.operation)],
      ["messages", GATEWAY.messages.filter((message) => message.forVisitors).map((message) => message.type)],
    ]),
    section("Methods of ACP", Object.entries(ACP_METHOD_NEEDS)),
    section("Scopes of configuration: read, write", Object.entries(CONFIG_SCOPE_NEEDS)),
    section(
      "Endpoints of Concordance",
      CONCORDANCE.operations.map(({ resource, name, access }) => [`${resource}.${name}`, access]),
    ),
    section(
      "Methods of Concordance",
      CONCORDANCE.methods.map(({ name, access }) => [name, access]),
    ),
  ];
  await expect(sections.join("\n")).toMatchFileSnapshot("permissions.snapshot.txt");
});
