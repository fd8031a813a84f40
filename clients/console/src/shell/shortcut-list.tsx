import type { JSX } from "preact";
import { preferences } from "../page/preferences.ts";
import { dialogsText as text } from "../texts/dialogs.ts";
import { Dialog } from "../ui/dialog.tsx";

/** All keys and what they do. */
export function ShortcutList({ onClose }: { onClose: () => void }): JSX.Element {
  return (
    <Dialog title={text.shortcuts} onClose={onClose}>
      <table class="shortcuts">
        <tbody>
          {text.shortcutRows.map(([keys, effect]) => (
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
      {!preferences.value.shortcuts && <p class="soft">{text.shortcutsAreOff}</p>}
    </Dialog>
  );
}
