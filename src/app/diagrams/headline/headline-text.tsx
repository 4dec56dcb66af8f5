import { useContext, useId, useLayoutEffect, useState, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { useAnnouncedRef } from '../../ui/use-announced-ref.js';
import { TextWithStyledNames } from '../../ui/named-text.js';
import { withNonBreakingPhrases } from '../../ui/non-breaking-phrases.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { textDirectionOf, type TextDirection } from '../../ui/text-direction.js';
import { fitHeadline } from './fit-headline.js';
import { createResizeObserver } from '../../ui/resize-observer.js';
import { ExtraShareContext, IsShortenedContext } from './headline-contexts.js';
import { MovedSentences, MovedSentencesButton } from './moved-sentences.js';

/** The last word of a text, together with its number or value. In Chinese, it is the last two characters. */
const LAST_WORD =
  /(?:\p{sc=Han}{1,2}|(?!\p{M})[^\s\p{sc=Han}]{1,16})(?: = \S{1,8}| \d{1,8})?\p{P}{0,3}$/u;

/**
 * Renders a headline and its reason. If `ExtraShareContext` allows it, an author's sentences that do not fit move under Why?.
 * Otherwise a long text wraps, and takes room from the cluster.
 */
export function HeadlineText({
  title,
  why = '',
  mayShorten = false,
  cite,
  isAnnounced = false,
  children,
}: {
  readonly title: string;
  readonly why?: string | undefined;
  /** True if `why` is an author's text whose last sentences may move under Why?. */
  readonly mayShorten?: boolean;
  /** The section of the paper. */
  readonly cite?: string | undefined;
  /**
   * Whether to announce the text to screen readers. Headlines about the run do not need this, because they are
   * announced with their events.
   */
  readonly isAnnounced?: boolean;
  /** Buttons that belong to the message. */
  readonly children?: ReactNode;
}) {
  const container = useAnnouncedRef<HTMLDivElement>(isAnnounced);
  const extraShare = useContext(ExtraShareContext);
  const [moved, setMoved] = useState('');
  const popoverId = useId();
  useLayoutEffect(() => {
    const element = container.current;
    if (element === null) return undefined;
    const fit = () => setMoved(fitHeadline(element, extraShare ?? 0));
    fit();
    // Why? takes room too, so it must appear before the browser paints.
    const refit = () => flushSync(fit);
    // Refit in the next frame, because a ResizeObserver callback must not change the height that it observes.
    const resizeObserver = createResizeObserver(element, () => requestAnimationFrame(refit));
    const mutationObserver = new MutationObserver(refit);
    const region = element.parentElement ?? element;
    resizeObserver.observe(region);
    // Also refit when a button appears beside the headline, because the button takes some of the width.
    mutationObserver.observe(region, { childList: true });
    mutationObserver.observe(element, { childList: true, characterData: true, subtree: true });
    return () => {
      resizeObserver.disconnect();
      mutationObserver.disconnect();
    };
  }, [container, extraShare]);
  const direction = textDirectionOf(title, textDirectionOf(why));
  const [titleLines, whyLines] = [splitLines(title, direction), splitLines(why, direction)];
  const hasLineBreaks = titleLines.length > 1 || whyLines.length > 1;
  // A list, such as the answers to a question, makes sense only as a whole.
  const canShorten = mayShorten && extraShare !== null && !hasLineBreaks;
  return (
    <div
      className={hasLineBreaks ? 'headline with-line-breaks' : 'headline'}
      dir={direction}
      ref={container}
    >
      {/* Screen readers get only the label, because they would read each styled name as a separate piece. */}
      <h1 aria-label={title}>
        {titleLines.map(({ text, dir, linesBelow }) => (
          <span key={linesBelow} className="headline-line" dir={dir} aria-hidden="true">
            <TextWithStyledNames text={text} />
          </span>
        ))}
      </h1>
      <p className={why === '' ? 'without-reason' : undefined}>
        {whyLines.map(({ text, dir, linesBelow }) => (
          <span key={linesBelow} className="headline-line" dir={dir}>
            {canShorten ? <Sentences text={text} /> : <Passage text={text} />}
            {linesBelow === 0 && (
              <span className="headline-ending">
                {' '}
                {cite !== undefined && <span className="cite">{cite}</span>}{' '}
                <IsShortenedContext value={moved !== ''}>{children}</IsShortenedContext>
                {moved !== '' && <MovedSentencesButton popoverId={popoverId} />}
              </span>
            )}
          </span>
        ))}
      </p>
      {moved !== '' && <MovedSentences key={why} id={popoverId} text={moved} />}
    </div>
  );
}

/** Marks each sentence for `fitHeadline`. A space belongs to the sentence after it, and is hidden with it. */
function Sentences({ text }: { readonly text: string }): Markup {
  const sentences = splitSentences(text);
  const endOf = (count: number): number => sentences.slice(0, count).join('').trimEnd().length;
  return sentences.map((sentence, i) => (
    <span key={endOf(i)} className="sentence" data-question={/[?？]\s*$/.test(sentence)}>
      <Passage text={text.slice(endOf(i), endOf(i + 1))} />
    </span>
  ));
}

/** Renders a text that Why? may follow, so its last word is never broken. */
function Passage({ text }: { readonly text: string }): Markup {
  const [lastWord = ''] = LAST_WORD.exec(text) ?? [];
  return (
    <>
      {withNonBreakingPhrases(text.slice(0, text.length - lastWord.length))}
      {lastWord !== '' && <span className="unbroken">{lastWord}</span>}
    </>
  );
}

interface Line {
  readonly text: string;
  readonly dir: TextDirection;
  readonly linesBelow: number;
}

/** Splits a text after each line break. A line without words, such as "A) S1", takes the direction of the text around it. */
function splitLines(text: string, fallback: TextDirection): readonly Line[] {
  const direction = textDirectionOf(text, fallback);
  // Normalizing joins a letter and its accent into one character, so that both come from the same font.
  const lines = text
    .normalize()
    .trimEnd()
    .split(/(?<=\n)/);
  return lines.map((line, i) => ({
    text: line,
    dir: textDirectionOf(line, direction),
    linesBelow: lines.length - 1 - i,
  }));
}

const ABBREVIATION = /\b(?:i\.e|e\.g|vs|cf|approx|et al|fig|prof|dr)\.\s+$/i;

/** Matches abbreviations such as "etc.", which count as the end of a sentence unless the next word is in lower case. */
const FINAL_ABBREVIATION = /\b(?:etc|incl|resp|[a-z]\.[a-z])\.\s+$/i;

/**
 * Splits a text into sentences with their trailing spaces, in either language. Neither a section such as `§5.4.2` nor
 * an abbreviation ends a sentence.
 */
export function splitSentences(text: string): readonly string[] {
  const sentences: string[] = [];
  for (const part of text.split(/(?<=[.?!]\s+)(?=\p{L})|(?<=[。？！])(?![”）])/u)) {
    const last = sentences.at(-1) ?? '';
    const continues =
      ABBREVIATION.test(last) || (FINAL_ABBREVIATION.test(last) && /^\p{Ll}/u.test(part));
    if (continues) sentences.splice(-1, 1, last + part);
    else if (part !== '') sentences.push(part);
  }
  return sentences;
}
