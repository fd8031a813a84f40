import type { JSX } from "preact";
import { preferences } from "../page/preferences.ts";
import { Dialog } from "../ui/dialog.tsx";

const SHORTCUTS: [keys: string[], effect: string][] = [
  [["Ctrl", "K"], "Find sessions, messages, files and commands"],
  [["/"], "Go to the search field; in the text field, list the agent's commands"],
  [["@"], "In the text field, find a file"],
  [["N"], "New task"],
  [["J"], "Next session"],
  [["K"], "Previous session"],
  [["Enter"], "Send"],
  [["Shift", "Enter"], "New line"],
  [["Ctrl", "Enter"], "Send as the next task while the agent works"],
  [["1", "…", "9"], "Choose an answer of the open request; in the text field, press Esc first"],
  [["Esc", "Esc"], "Stop the turn"],
  [["Alt", "↑"], "Turn before"],
  [["Alt", "↓"], "Turn after"],
  [["F"], "In the changes, next file; with Shift, the one before"],
  [["H"], "In the changes, next hunk; with Shift, the one before"],
  [["V"], "Mark the file as viewed, and go to the next one"],
  [["Shift", "↓"], "On a line number, select lines; Enter comments on them"],
  [["?"], "This list"],
];

/** All keys and what they do. */
export function ShortcutList({ onClose }: { onClose: () => void }): JSX.Element {
  return (
    <Dialog title="Keyboard" onClose={onClose}>
      <table class="shortcuts">
        <tbody>
          {SHORTCUTS.map(([keys, effect]) => (
            <tr key={effect}>
              <th scope="row">
                {keys.map((key) => (
                  <kbd key={key}>{key}</kbd>
                ))}
              </th>
              <td>{effect}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {!preferences.value.shortcuts && <p class="soft">Keys without a modifier are switched off in the settings.</p>}
    </Dialog>
  );
}
