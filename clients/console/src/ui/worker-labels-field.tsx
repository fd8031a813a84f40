import type { JSX } from "preact";
import { Field } from "./form.tsx";

/** A collapsed field for the worker labels of an agent or a repository. Its name is `workerLabels`. */
export function WorkerLabelsField({ labels = [] }: { labels: readonly string[] | undefined }): JSX.Element {
  return (
    <details open={labels.length > 0}>
      <summary>Workers (optional)</summary>
      <Field
        label="Worker labels"
        hint="In a cluster, sessions wait for a worker that has all of these. Use lower case, and commas between them."
        name="workerLabels"
        placeholder="gpu, zone=eu"
        required={false}
        autoComplete="off"
        autoCapitalize="none"
        spellcheck={false}
        defaultValue={labels.join(", ")}
      />
    </details>
  );
}
