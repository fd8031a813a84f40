import type { JSX } from "preact";
import { Button } from "./button.tsx";

interface ExampleCardsProps<Example> {
  readonly label: string;
  readonly examples: readonly Example[];
  readonly onChoose: (example: Example) => void;
}

/** Examples to begin with, as large buttons. */
export function ExampleCards<Example extends { readonly title: string; readonly description: string }>(
  properties: ExampleCardsProps<Example>,
): JSX.Element {
  const { label, examples, onChoose } = properties;
  return (
    <ul class="example-cards" aria-label={label}>
      {examples.map((example) => (
        <li key={example.title}>
          <Button variant="plain" class="card" onClick={() => onChoose(example)}>
            <strong>{example.title}</strong>
            <span class="soft">{example.description}</span>
          </Button>
        </li>
      ))}
    </ul>
  );
}
