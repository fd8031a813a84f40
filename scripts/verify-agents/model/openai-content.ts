import type { IncomingHttpHeaders } from "node:http";
import { z } from "zod";

/** Content of a message in both of OpenAI's APIs, read as the list of its texts. */
export const OpenAiTexts = z
  .union([z.string(), z.array(z.object({ text: z.string().optional(), encrypted_content: z.string().optional() }))])
  .nullish()
  .transform((content) =>
    typeof content === "string" ? [content] : (content ?? []).flatMap((part) => part.text ?? part.encrypted_content ?? []),
  );

export function bearerToken({ authorization }: IncomingHttpHeaders): string | undefined {
  return /^Bearer (.+)/.exec(authorization ?? "")?.[1];
}
