/**
 * Passes a presentation remote's key and the keyboard focus to the slides around this iframe. Cross-origin slides only
 * get the focus, unless they are made with reveal.js, which listens to messages.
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
