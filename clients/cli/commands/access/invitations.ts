import { command } from "../../command.ts";
import { listing } from "../../output.ts";
import { harmless, oneLine } from "../../style.ts";

const TEXT_LENGTH = 80;

export const COMMANDS = [
  command({
    name: "invitations list",
    about: "list open invitations",
    example: "diminuendo invitations list",
    async run({ rest }) {
      const found = await Array.fromAsync(rest.invitations.list());
      return listing(
        found,
        ["ID", "ROLE", "FOR", "EXPIRES"],
        ({ id, role, email = "anybody", expiresAt }) => [id, role, oneLine(email, TEXT_LENGTH), expiresAt.slice(0, 10)],
        "No invitations. Invite somebody with: diminuendo invitations create",
      );
    },
  }),
  command({
    name: "invitations create",
    about: "invite somebody, and print the link to pass on",
    example: "diminuendo invitations create --email jonas@acme.example --role member",
    options: {
      role: { value: "ROLE", about: "role of the new member (default: member)" },
      email: { value: "ADDRESS", about: "only this address can accept (default: everybody with the link)" },
      hours: { value: "COUNT", about: "time until the invitation expires (default: 168)", isCount: true },
    },
    async run({ options, rest }) {
      const { email } = options;
      const expiresInHours = options.hours;
      const { body } = await rest.invitations.create({
        body: {
          role: options.role ?? "member",
          ...(email === undefined ? {} : { email }),
          ...(expiresInHours === undefined ? {} : { expiresInHours }),
        },
      });
      const address = oneLine(body.email ?? "", TEXT_LENGTH);
      const delivery = body.mailed
        ? `This link was emailed to ${address}.`
        : `${address === "" ? "" : "No email was sent. "}Pass this link on.`;
      return { json: body, note: `${delivery} It works once, and is not shown again.`, text: harmless(body.link) };
    },
  }),
  command({
    name: "invitations delete",
    about: "delete an invitation",
    example: "diminuendo invitations delete $ID",
    arguments: [{ name: "ID" }],
    async run({ args: [invitationId], rest }) {
      await rest.invitations.delete({ invitationId });
      return { json: { id: invitationId, deleted: true }, note: "Deleted the invitation." };
    },
  }),
];
