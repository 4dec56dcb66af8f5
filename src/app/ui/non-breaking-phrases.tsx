import type { ReactNode } from 'react';

/** A word with its number, a range, a short command, a quoted word, or a number with its unit. */
const UNBREAKABLE =
  /((?:\b(?:[Tt]erm|[Ee]ntry|[Ii]ndex|Figure)|任期|条目|索引) \d+(?:–\d+)?|\d+–\d+|\b\w{1,8} \+?= \w{1,8}|\b(?:GET|DEL) (?:\w{1,8}|“[\p{L}\d]{1,8}”)|“[\p{L}\d]{1,8}(?: \+?= [\p{L}\d]{1,8})?”|\d[\d,]* (?:ms\b|毫秒))/u;

/**
 * Renders a text so that a line cannot break inside "term 1", "x = 2" or "150 ms". It uses spans rather than no-break
 * spaces, so that a copied request is plain text.
 */
export function withNonBreakingPhrases(text: string): ReactNode {
  return text.split(UNBREAKABLE).map((piece, i) =>
    i % 2 === 0 ? (
      piece
    ) : (
      <span key={[i, piece].join(' ')} className="unbroken">
        {piece}
      </span>
    ),
  );
}
