/** Returns an element of the page. @throws Error if there is none */
export function find<Found extends Element = HTMLElement>(selector: string, parent: ParentNode = document): Found {
  const found = parent.querySelector<Found>(selector);
  if (found === null) throw new Error(`The page has no ${selector}.`);
  return found;
}

/** Creates an element. Strings among its children stay text. */
export function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  className: string,
  ...children: (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const created = document.createElement(tag);
  created.className = className;
  created.append(...children);
  return created;
}

/** Shows the state of the connection in the header. @param text null while there is none */
export function showStatus(text: string | null): void {
  const status = find("#status");
  status.textContent = text ?? "Connecting …";
  status.classList.toggle("live", text !== null);
}
