/**
 * Gives a clicker's key to the slides around this frame, together with the keyboard focus. Slides from another origin
 * only get the next key, unless they are made with reveal.js, which listens to messages.
 */
export function handBack({ key, code, keyCode }: KeyboardEvent): void {
  const { parent } = window;
  parent.focus();
  try {
    const { body } = parent.document;
    body.dispatchEvent(new KeyboardEvent('keydown', { key, code, keyCode, bubbles: true }));
  } catch {
    parent.postMessage(JSON.stringify({ method: key === 'PageDown' ? 'next' : 'prev' }), '*');
  }
}
