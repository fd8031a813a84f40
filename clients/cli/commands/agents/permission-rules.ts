import { ruleText } from "../../../shared/rule-text.ts";
import { command } from "../../command.ts";
import { listing } from "../../output.ts";
import { oneLine } from "../../style.ts";

const TEXT_LENGTH = 200;

export const COMMANDS = [
  command({
    name: "allowed list",
    about: "list the commands and tools that you have always allowed in repositories",
    example: "diminuendo allowed list",
    async run({ rest }) {
      return listing(
        await Array.fromAsync(rest.permissionRules.list()),
        ["ID", "REPOSITORY", "AGENT", "ALLOWED"],
        (rule) => [rule.id, oneLine(rule.repositoryName, TEXT_LENGTH), rule.agentType, oneLine(ruleText(rule), TEXT_LENGTH)],
        "You have not always allowed anything.",
      );
    },
  }),
  command({
    name: "allowed delete",
    about: "withdraw a rule, so that agents ask again",
    example: "diminuendo allowed delete $ID",
    arguments: [{ name: "ID" }],
    async run({ args: [ruleId], rest }) {
      await rest.permissionRules.delete({ ruleId });
      return { json: { id: ruleId, deleted: true }, note: "Withdrew the rule." };
    },
  }),
];
