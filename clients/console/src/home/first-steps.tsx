import type { JSX } from "preact";
import type { Agent } from "#sdk";
import { chosenRepository } from "../gateway/repositories.ts";
import { draftOf, focusComposer } from "../page/drafts.ts";
import { chosen, offered } from "../repositories/source-choice.ts";
import { Button } from "../ui/button.tsx";

const DEMO_TASKS = ["Write a program that greets people", "/plan a program for a party", "/hello Grace Hopper"];

const MODEL_TASKS = [
  "Write a program that greets people",
  "Explain the files in this workspace",
  "Write tests for a function that I paste",
];

const REPOSITORY_TASKS = ["Explain how this repository is organized"];

/** Tasks for a first try, and the agent that takes them. */
export function FirstSteps({ agent, draft }: { agent: Agent | undefined; draft: string }): JSX.Element | null {
  const isDemo = agent?.kind === "demo";
  const hasRepository = chosen.value !== undefined || chosenRepository.value !== null;
  const tasks = isDemo ? DEMO_TASKS : hasRepository ? REPOSITORY_TASKS : MODEL_TASKS;
  const choose = (example: string) => {
    draftOf(draft).value = example;
    focusComposer();
  };
  // Other examples would take their place a moment later.
  if (agent === undefined || offered.value === null) return null;
  return (
    <>
      <ul class="examples" aria-label="Tasks to try">
        {tasks.map((example) => (
          <li key={example}>
            <Button variant="plain" onClick={() => choose(example)}>
              {example}
            </Button>
          </li>
        ))}
      </ul>
      {!isDemo && !hasRepository && agent.description !== "" && (
        <p class="soft">
          {agent.title} takes the task. {agent.description}
        </p>
      )}
    </>
  );
}
