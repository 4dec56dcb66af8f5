/** A pause of this many ms starts a new word. */
const RESET_DELAY_MS = 1000;

let typed = { text: '', at: -Infinity };

/** In a long list, letters go to the entry whose title begins with them, instead of acting on the run behind it. */
export function handleTypeAhead(event: KeyboardEvent): void {
  const { key, target, timeStamp: at, ctrlKey, metaKey, altKey } = event;
  const isInField = (target as Element).matches('input, textarea, select');
  // A space in the middle of a title must not press the entry found so far.
  const prefix = at - typed.at < RESET_DELAY_MS ? typed.text : '';
  if (!(prefix === '' ? /^\p{L}$/u : /^.$/u).test(key) || ctrlKey || metaKey || altKey || isInField)
    return;
  event.preventDefault();
  typed = { text: prefix + key.toLowerCase(), at };
  const titles = [...(event.currentTarget as Element).querySelectorAll('li button b')];
  const found = titles.find(({ textContent }) =>
    textContent
      .toLowerCase()
      .replace(/^\P{L}+/u, '')
      .startsWith(typed.text),
  );
  found?.closest('button')?.focus();
}
