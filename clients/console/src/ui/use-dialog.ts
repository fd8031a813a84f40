import { useState } from "preact/hooks";

interface DialogState<Task> {
  /** Subject of the open dialog; null if none is open. */
  readonly task: Task | null;
  readonly show: (task: Task) => void;
  readonly close: () => void;
  /** Closes the dialog after it has changed something, and reloads. */
  readonly done: () => void;
}

/** Keeps track of the dialog that a component has open. @param reload loads again what its dialogs change */
export function useDialog<Task>(reload?: () => void): DialogState<Task> {
  const [task, setTask] = useState<Task | null>(null);
  const close = () => setTask(null);
  const done = () => {
    close();
    reload?.();
  };
  return { task, show: setTask, close, done };
}
