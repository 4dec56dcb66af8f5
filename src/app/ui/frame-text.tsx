import { useEffect, useRef, type RefObject, type SVGProps } from 'react';
import { useApp } from './app-context.js';
import { READABLE, whenChanged } from './frame-loop.js';

interface Props {
  /** The text for a given time of the playhead, in ms. */
  readonly text: (time: number) => string;
}

/** Text that changes with the playhead, such as an age. The frame loop writes it. */
export function Written({ text }: Props) {
  return <span ref={useWritten<HTMLSpanElement>(text)} />;
}

/** The same as an SVG text. */
export function DrawnText({ text, ...place }: Props & Omit<SVGProps<SVGTextElement>, 'ref'>) {
  return <text ref={useWritten<SVGTextElement>(text)} {...place} />;
}

function useWritten<Element extends HTMLElement | SVGElement>(
  text: Props['text'],
): RefObject<Element | null> {
  const { frames } = useApp();
  const element = useRef<Element>(null);
  useEffect(() => {
    const write = whenChanged((shown: string) => {
      if (element.current !== null) element.current.textContent = shown;
    });
    return frames.add(({ time }) => write(text(time)), READABLE);
  }, [frames, text]);
  return element;
}
