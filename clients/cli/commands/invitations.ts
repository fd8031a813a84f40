import type { Invitation } from "../../typescript/src/index.ts";
import type { CommandLine } from "../command-line.ts";
import { EXIT, type ExitCode } from "../exit-codes.ts";
import { columns, print, printJson } from "../output.ts";
import { harmless, oneLine } from "../style.ts";
import { restClient } from "./rest-client.ts";

const TEXT_LENGTH = 80;

export async function list(line: CommandLine): Promise<ExitCode> {
  const found: Invitation[] = [];
  for await (const invitation of restClient(line).invitations.list()) found.push(invitation);
  const rows = found.map(({ id, role, email = "anybody", expiresAt }) => [id, role, oneLine(email, TEXT_LENGTH), expiresAt.slice(0, 10)]);
  if (line.has("json")) printJson(found);
  else if (found.length === 0) process.stderr.write("No invitations. Invite somebody with: diminuendo invitations create\n");
  else print(columns([["ID", "ROLE", "FOR", "EXPIRES"], ...rows], process.stdout.columns));
  return EXIT.done;
}

export async function create(line: CommandLine): Promise<ExitCode> {
  const email = line.text("email");
  const expiresInHours = line.count("hours");
  const { body } = await restClient(line).invitations.create({
    body: {
      role: line.text("role") ?? "member",
      ...(email === undefined ? {} : { email }),
      ...(expiresInHours === undefined ? {} : { expiresInHours }),
    },
  });
  if (line.has("json")) printJson(body);
  else {
    const { email, mailed } = body;
    const address = oneLine(email ?? "", TEXT_LENGTH);
    if (mailed) process.stderr.write(`This link was emailed to ${address}. It works once, and is not shown again.\n`);
    else process.stderr.write(`${address === "" ? "" : "No email was sent. "}Pass this link on. It works once, and is not shown again.\n`);
    print(harmless(body.link));
  }
  return EXIT.done;
}

export async function deleteInvitation(line: CommandLine): Promise<ExitCode> {
  const invitationId = line.argument(0);
  await restClient(line).invitations.delete({ invitationId });
  if (line.has("json")) printJson({ id: invitationId, deleted: true });
  else process.stderr.write("Deleted the invitation.\n");
  return EXIT.done;
}
