/** Checks whether the text of an expression names a variable. */
export const usesVariable = (text: string, variable: string): boolean =>
  // A name after a dot is a field, as in `log[N].term`.
  new RegExp(`(?<![\\w.])${variable}(?!\\w)`).test(text);
