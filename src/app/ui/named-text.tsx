import { termColorClass } from './formatting.js';
import { withNonBreakingPhrases } from './non-breaking-phrases.js';
import { splitTextAtObjectNames, type NamedObject, type TextPiece } from './split-into-names.js';
import { useDeepEqualSlice } from './use-deep-equal-slice.js';
import { useHighlightOnHoverProps } from './use-pointed-name.js';
import type { Markup } from './jsx/jsx-runtime.js';

const CLASS_BY_KIND = { server: 'server-name', entry: 'entry-name log-entry', term: 'term-name' };

/* Punctuation next to a name goes into the same inline box, because a line can break on either side of that box. */
const OPENING_PUNCTUATION = /[\p{Ps}\p{Pi}]*$/u;
const CLOSING_PUNCTUATION = /^(?:['’]s\b)?[\p{Pe}\p{Pf}\p{Po}]*/u;

/**
 * Renders a sentence with the names of servers, commands and terms styled as in the diagrams. Hovering over a name
 * highlights that object in the diagrams.
 */
export function TextWithStyledNames({ text }: { readonly text: string }): Markup {
  const pieces = useDeepEqualSlice(({ moment }) => splitTextAtObjectNames(text, moment));
  const closingOf = (i: number) => (i === 0 ? '' : matchIn(pieces[i], CLOSING_PUNCTUATION));
  const openingOf = (i: number) =>
    i === pieces.length - 1 ? '' : matchIn(pieces[i], OPENING_PUNCTUATION);
  return pieces.map((piece, i) => {
    const key = [i, piece.text].join(' ');
    if (piece.object === null) {
      const inner = piece.text.slice(closingOf(i).length, piece.text.length - openingOf(i).length);
      return <PlainText key={key} text={inner} />;
    }
    return (
      <span key={key} className="name-box">
        <PlainText text={openingOf(i - 1)} />
        <StyledName text={piece.text} object={piece.object} />
        <PlainText text={closingOf(i + 1)} />
      </span>
    );
  });
}

function matchIn(piece: TextPiece | undefined, pattern: RegExp): string {
  return piece?.object === null ? (pattern.exec(piece.text)?.[0] ?? '') : '';
}

function PlainText({ text }: { readonly text: string }): Markup {
  const className = text === ' ' ? 'between-names only-space' : 'between-names';
  return text !== '' && <span className={className}>{withNonBreakingPhrases(text)}</span>;
}

export function StyledName({
  text,
  isInProse = false,
  object: { name, term, state },
}: {
  readonly text: string;
  readonly object: NamedObject;
  /** True if the name is neither a box nor focusable, so that screen readers read its sentence in one piece. */
  readonly isInProse?: boolean;
}): Markup {
  return (
    <span
      className={`object-name ${CLASS_BY_KIND[name.kind]} ${term === null ? 'without-entry' : termColorClass(term)} ${state ?? 'without-state'} ${isInProse ? 'in-prose' : ''}`}
      translate={name.kind === 'term' ? undefined : 'no'}
      tabIndex={isInProse ? undefined : -1}
      {...useHighlightOnHoverProps(name)}
    >
      {text}
    </span>
  );
}
