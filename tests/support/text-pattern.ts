/** Placeholder in a text for any value. */
export const ANY_VALUE = '\u0000' as never;

/** A text as a pattern: `textPattern(words.page.actions.crashLeader(ANY_VALUE))` matches "Crash S1, the leader". */
export const textPattern = (text: string): RegExp =>
  new RegExp(
    text
      .replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`)
      .replaceAll(ANY_VALUE, '.+?')
      // A text that formats the placeholder as a number turns it into NaN.
      .replaceAll('NaN', '[\\d,]+'),
  );
