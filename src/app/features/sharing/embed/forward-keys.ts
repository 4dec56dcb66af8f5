/**
 * Passes a presentation remote's key press and the keyboard focus to the slide deck that embeds this iframe. A
 * cross-origin deck cannot receive the key event, so it gets a reveal.js message instead, which other decks ignore.
 */
export function forwardKeyToParentPage({ key, code, keyCode }: KeyboardEvent): void {
  const { parent } = window;
  parent.focus();
  try {
    const { body } = parent.document;
    body.dispatchEvent(new KeyboardEvent('keydown', { key, code, keyCode, bubbles: true }));
  } catch {
    parent.postMessage(JSON.stringify({ method: key === 'PageDown' ? 'next' : 'prev' }), '*');
  }
}
