import type { ModelMessage } from "ai";
import { expect, test } from "vitest";
import { AgentState } from "../agent-state.ts";
import { userMessage } from "../model-messages.ts";
import { NO_OMISSION } from "./omissions.ts";
import { RejectedContent } from "./rejected-content.ts";

const withImage = (data: string) => userMessage("Look", [{ type: "file", mediaType: "image/png", data }]);
const turnsOf = (prompts: readonly ModelMessage[]) => new Map(prompts.map((prompt, index) => [prompt, 10 * index + 1]));

test("rejected content stays omitted after a restart, but not later content, and not for another model", async () => {
  let stored: string | null = null;
  const memory = {
    read: async () => stored,
    write: async (text: string) => {
      stored = text;
    },
  };
  const load = () => AgentState.load({ memory, warn: () => undefined });
  const prompts = [withImage("broken"), userMessage("Never mind"), withImage("valid"), userMessage("Continue")];
  await new RejectedContent(await load(), "m", turnsOf(prompts.slice(0, 2))).remember({ images: "unanswered", unanswered: false });
  const imagesFor = async (model: string) =>
    JSON.stringify(new RejectedContent(await load(), model, turnsOf(prompts)).omit(prompts, NO_OMISSION)).match(/broken|valid/g);
  expect(await imagesFor("m")).toEqual(["valid"]);
  expect(await imagesFor("other")).toEqual(["broken", "valid"]);
});
