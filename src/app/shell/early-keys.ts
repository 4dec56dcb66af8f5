/**
 * Keeps the keys that are pressed before the shortcuts are loaded, except those that a control has handled. Returns a
 * function that presses them again.
 */
export function keepKeys(): () => void {
  const pressed: KeyboardEvent[] = [];
  const keep = (event: KeyboardEvent) => {
    if (!event.defaultPrevented) pressed.push(event);
  };
  document.addEventListener('keydown', keep);
  return () => {
    document.removeEventListener('keydown', keep);
    for (const event of pressed) event.target?.dispatchEvent(new KeyboardEvent(event.type, event));
  };
}
