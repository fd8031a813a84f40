import { command } from "../../command.ts";
import { SESSION } from "../../options/shared-options.ts";
import { listing } from "../../output.ts";

export const COMMANDS = [
  command({
    name: "hosts list",
    about: "list the hosts that members have permitted for a session and its repository",
    example: "diminuendo hosts list $ID",
    arguments: [SESSION],
    async run({ args: [sessionId], rest }) {
      return listing(
        (await rest.sessionHostGrants.read({ sessionId })).body.grants,
        ["ID", "HOST", "FOR", "IN EFFECT"],
        ({ id, host, scope, isActive }) => [id, host, scope, isActive ? "yes" : "no"],
        "No member has permitted a host.",
      );
    },
  }),
  command({
    name: "hosts permit",
    about: "let the sandbox of a session reach a host at one port",
    example: "diminuendo hosts permit $ID registry.example.com:443",
    arguments: [SESSION, { name: "HOST" }],
    options: { "for-repository": { about: "permit it in all sessions of the session's repository" } },
    confirmsDefault: true,
    async run({ args: [sessionId, host], options, rest }) {
      const scope = options["for-repository"] ? "repository" : "session";
      const { body } = await rest.sessionHostGrants.create({ sessionId, body: { host, scope } });
      return { json: body, text: body.id, note: `Permitted ${body.host} for the ${scope}.` };
    },
  }),
  command({
    name: "hosts revoke",
    about: "revoke a host of a session or of its repository",
    example: "diminuendo hosts revoke $ID 7d0c6f0e-3b1a-4c55-9a47-2f6e8b1d5c90",
    arguments: [SESSION, { name: "ID" }],
    confirmsDefault: true,
    async run({ args: [sessionId, grantId], rest }) {
      const { grants } = (await rest.sessionHostGrants.read({ sessionId })).body;
      const isOfRepository = grants.some(({ id, scope }) => id === grantId.toLowerCase() && scope === "repository");
      await (isOfRepository ? rest.hostGrants.delete({ grantId }) : rest.sessionHostGrants.delete({ sessionId, grantId }));
      return { json: { id: grantId, deleted: true }, note: "Revoked the host." };
    },
  }),
];
