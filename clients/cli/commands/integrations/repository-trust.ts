import type { RestClient, TrustRequest } from "#sdk";
import { scopeText, trustText } from "../../../../packages/project-setup/trust-text.ts";
import { isAccepted } from "../../../shared/repository-trust.ts";
import { command } from "../../command.ts";
import { acceptanceCode, hasTerminal, isConfirmed } from "../../confirmation.ts";
import { CommandError } from "../../errors.ts";
import { EXIT } from "../../exit-codes.ts";
import { findRepository } from "../../options/repository-options.ts";
import { SESSION } from "../../options/shared-options.ts";

const PAGE_SIZE = 200;
const ACCEPTED = "Accepted. It applies from the next message.";
const DECLINED = { note: "Nothing was accepted.", exitCode: EXIT.failed } as const;

export const COMMANDS = [
  command({
    name: "repositories trust",
    about: "show the programs that a repository gives to agents, and accept them",
    details: "Agents then use its hooks, MCP servers and similar settings. Pull requests and diminuendo.json need their own acceptance.",
    example: "diminuendo repositories trust .",
    arguments: [{ name: "REPOSITORY" }],
    options: {
      yes: { short: "y", about: "do not ask; required if there is no terminal" },
      withdraw: { about: "withdraw the trust, and the acceptance of all its pull requests" },
    },
    async run({ args: [given], options: { yes, withdraw }, rest }) {
      const repositoryId = await findRepository(rest, given);
      const update = async (isTrusted: boolean) => (await rest.repositories.update({ repositoryId, body: { isTrusted } })).body;
      if (withdraw)
        return {
          json: await update(false),
          note: "Withdrew the trust. That applies from the next message, except in agents in which you have trusted the folder.",
        };
      const { body: repository } = await rest.repositories.read({ repositoryId });
      if (repository.isTrusted !== false) return { json: repository, note: "The repository is trusted already." };
      const { consent } = (await rest.repositorySetups.propose({ repositoryId })).body;
      process.stderr.write(`${consent ? trustText(consent) : `No file needs consent at present. ${scopeText({ isTrusted: true })}`}\n`);
      return yes || (await isConfirmed("Accept?")) ? { json: await update(true), note: ACCEPTED } : DECLINED;
    },
  }),
  command({
    name: "sessions trust",
    about: "show the untrusted programs that a session does not run, and accept them",
    details: "It asks in a terminal. Otherwise it ends with a code for --accept, which fails if the session has a newer request.",
    example: "diminuendo sessions trust $ID",
    arguments: [SESSION],
    options: { accept: { value: "CODE", about: "accept the request that was shown with this code" } },
    async run({ args: [sessionId], options: { accept, json }, rest }) {
      const request = await latestRequest(rest, sessionId);
      const { repositoryId, acceptance } = request;
      const code = acceptanceCode(request);
      if (accept !== undefined && accept !== code)
        throw new CommandError("The code is not that of the latest request. Read it again, without --accept.");
      const shown = { ...request, code, isAccepted: isAccepted(request, (await rest.repositories.read({ repositoryId })).body) };
      if (shown.isAccepted) return { json: shown, note: "The latest request of the session is accepted already." };
      if (accept === undefined) {
        const text = trustText(request);
        if (json || !hasTerminal()) return { json: shown, text, footer: `To accept this, repeat the command with: --accept ${code}` };
        process.stderr.write(`${text}\n`);
        if (!(await isConfirmed("Accept?"))) return DECLINED;
      }
      await rest.repositories.update({ repositoryId, body: acceptance });
      return { json: { ...shown, isAccepted: true }, note: ACCEPTED };
    },
  }),
];

/** @throws CommandError if no notice of the session has a request */
async function latestRequest(rest: RestClient, sessionId: string): Promise<TrustRequest> {
  let request: TrustRequest | undefined;
  for await (const event of rest.sessions.events({ sessionId, limit: PAGE_SIZE })) {
    if (event.type === "agent.notice" && event.code === "LEFT_OUT") request = event.consent ?? request;
  }
  if (request === undefined) throw new CommandError("The session has left out nothing that can be accepted.");
  return request;
}
