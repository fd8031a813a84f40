import type { JSX } from "preact";
import type { PendingRequest } from "#sdk";
import { SandboxNote } from "../composer/sandbox-note.tsx";
import { sessions } from "../gateway/sessions.ts";
import { Button } from "../ui/button.tsx";
import { Key } from "../ui/key.tsx";
import type { Answering } from "./answering.ts";

/** Options with longer names stand below each other. */
const SHORT_NAME_LENGTH = 28;

/** The agent's own options as buttons. `hasKeys` shows the numbers that choose them. */
export function Options({
  request,
  answering,
  hasKeys = false,
}: {
  request: PendingRequest;
  answering: Answering;
  hasKeys?: boolean;
}): JSX.Element {
  const { answer, isSending } = answering;
  const { options = [] } = request;
  // Allowing something for ever is never the highlighted choice.
  const first = options.findIndex((option) => "kind" in option && option.kind === "allow_once");
  const agentType = sessions.value?.get(request.sessionId)?.session.agentType;
  const offersAlways = options.some((option) => "kind" in option && option.kind === "allow_always");
  return (
    <>
      <div class={options.some(({ name }) => name.length > SHORT_NAME_LENGTH) ? "options listed" : "options"}>
        {options.map((option, index) => (
          <Button
            variant={index === first ? "primary" : "normal"}
            key={option.optionId}
            disabled={isSending}
            aria-keyshortcuts={hasKeys && index < 9 ? String(index + 1) : undefined}
            title={"description" in option ? option.description : undefined}
            onClick={() => answer({ optionId: option.optionId })}
          >
            {option.name}
            {hasKeys && index < 9 && <Key name={String(index + 1)} />}
          </Button>
        ))}
      </div>
      {offersAlways && agentType !== undefined && <SandboxNote choices={[{ agentType }]} shown="offered" />}
    </>
  );
}
