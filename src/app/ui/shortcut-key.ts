type KeyPress = Pick<KeyboardEvent, 'key' | 'code' | 'ctrlKey' | 'metaKey' | 'altKey'>;

/** Matches a non-Latin letter. It includes Unicode's Mark category, for Thai and Indic vowel signs. */
const NON_LATIN_LETTER = /^(?!\p{Script=Latin})[\p{Letter}\p{Mark}]/u;

const ASCII_SYMBOL = /^(?![a-z\d])[!-~]$/i;

/** Greek and Hebrew have punctuation on these letter keys. */
const PUNCTUATION_BY_CODE: Readonly<Record<string, readonly string[]>> = {
  KeyQ: [';', '/'],
  KeyW: ["'"],
};

const US_SYMBOL_BY_CODE: Readonly<Record<string, string>> = {
  BracketLeft: '[',
  BracketRight: ']',
  Period: '.',
  Minus: '-',
  Equal: '=',
};

/**
 * Returns the key name used to look up a shortcut, or null for a combination that the browser should handle. On a
 * layout without Latin letters, it returns the key at the same position on a US keyboard.
 */
export function shortcutKeyOf({ key, code, ctrlKey, metaKey, altKey }: KeyPress): string | null {
  if (metaKey) return null;
  // Accept symbols typed with Alt. Many layouts need Option or AltGr for symbols, and Windows reports AltGr as
  // Ctrl+Alt.
  if (altKey) return ASCII_SYMBOL.test(key) ? key : null;
  if (ctrlKey) return null;
  const isNonLatin =
    NON_LATIN_LETTER.test(key) || PUNCTUATION_BY_CODE[code]?.includes(key) === true;
  if (!isNonLatin) return key;
  return /^(?:Key|Digit)(.)$/.exec(code)?.[1]?.toLowerCase() ?? US_SYMBOL_BY_CODE[code] ?? key;
}

/** Returns what Ctrl+Z, ⌘Z, the same keys with Shift, or Ctrl+Y ask for, on any keyboard layout. Other keys give null. */
export function undoDirectionOf({
  key,
  code,
  ctrlKey,
  metaKey,
  altKey,
  shiftKey,
}: KeyPress & Pick<KeyboardEvent, 'shiftKey'>): 'undo' | 'redo' | null {
  if (altKey || !(ctrlKey || metaKey)) return null;
  const letter = shortcutKeyOf({
    key,
    code,
    altKey,
    ctrlKey: false,
    metaKey: false,
  })?.toLowerCase();
  if (letter === 'z') return shiftKey ? 'redo' : 'undo';
  // Accept Y only with Ctrl, because ⌘Y opens the browser's history.
  return letter === 'y' && ctrlKey ? 'redo' : null;
}
