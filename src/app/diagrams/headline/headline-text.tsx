import { useLayoutEffect, type ReactNode } from 'react';
import { useAloud } from '../../ui/aloud.js';
import { fit } from './fit.js';

/** A headline and its reason, in a space of fixed size. If they do not fit, whole sentences are left out. */
export function Said({
  title,
  why = '',
  brief,
  cite,
  isAloud = false,
  children,
}: {
  readonly title: string;
  readonly why?: string | undefined;
  /** A shorter reason for narrow pages. */
  readonly brief?: string;
  /** The section of the paper. */
  readonly cite?: string | undefined;
  /** False for the run's own headlines, which are announced with their events. */
  readonly isAloud?: boolean;
  /** Buttons that belong to the message. */
  readonly children?: ReactNode;
}) {
  const place = useAloud<HTMLDivElement>(isAloud);
  useLayoutEffect(() => {
    const element = place.current;
    if (element === null) return undefined;
    const refit = () => fit(element);
    refit();
    const sizes = new ResizeObserver(refit);
    const words = new MutationObserver(refit);
    const region = element.parentElement ?? element;
    sizes.observe(region);
    // A button beside the headline leaves it less room.
    words.observe(region, { childList: true });
    words.observe(element, { childList: true, characterData: true, subtree: true });
    return () => {
      sizes.disconnect();
      words.disconnect();
    };
  }, [place]);
  return (
    <div className="headline" ref={place}>
      <h1>{title}</h1>
      <p className={brief === undefined ? undefined : 'has-brief'}>
        {brief !== undefined && <span className="brief">{brief}</span>}
        {sentencesOf(why).map((sentence) => (
          <span key={sentence} className="part">
            {sentence}
          </span>
        ))}{' '}
        {cite !== undefined && <span className="cite part">{cite}</span>} {children}
      </p>
    </div>
  );
}

/**
 * Splits a text into sentences with their trailing spaces, in either language. A section such as `§5.4.2` does not
 * end a sentence.
 */
export function sentencesOf(text: string): readonly string[] {
  return text.split(/(?<=[.?!]\s+)(?=\p{L})|(?<=[。？！])/u).filter((sentence) => sentence !== '');
}
