/** A pause of this many ms starts a new word. */
const PAUSE = 1000;

let typed = { text: '', at: -Infinity };

/** In a long list, letters go to the entry whose title begins with them, instead of acting on the run behind it. */
export function typeAhead(event: KeyboardEvent): void {
  const { key, target, timeStamp: at, ctrlKey, metaKey, altKey } = event;
  const isText = (target as Element).matches('input, textarea, select');
  // A space in the middle of a title must not press the entry found so far.
  const before = at - typed.at < PAUSE ? typed.text : '';
  if (!(before === '' ? /^\p{L}$/u : /^.$/u).test(key) || ctrlKey || metaKey || altKey || isText)
    return;
  event.preventDefault();
  typed = { text: before + key.toLowerCase(), at };
  const titles = [...(event.currentTarget as Element).querySelectorAll('li button b')];
  const found = titles.find(({ textContent }) =>
    textContent
      .toLowerCase()
      .replace(/^\P{L}+/u, '')
      .startsWith(typed.text),
  );
  found?.closest('button')?.focus();
}
