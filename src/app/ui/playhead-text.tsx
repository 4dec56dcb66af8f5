import { useEffect, useRef, type RefObject } from 'react';
import { useApp } from './app-context.js';
import { TEXT_UPDATE_INTERVAL_MS, skipUnchangedWrites } from './frame-loop.js';

interface Props {
  /** The text for a given time of the playhead, in ms. */
  readonly text: (time: number) => string;
}

/** Text that changes with the playhead, such as an age. The frame loop writes it. */
export function PlayheadText({ text }: Props) {
  return <span ref={usePlayheadTextRef<HTMLSpanElement>(text)} />;
}

/** Like `PlayheadText`, but for use inside an SVG text element. */
export function PlayheadSvgSpan({ text }: Props) {
  return <tspan className="playhead-text" ref={usePlayheadTextRef<SVGTSpanElement>(text)} />;
}

function usePlayheadTextRef<Element extends HTMLElement | SVGElement>(
  text: Props['text'],
): RefObject<Element | null> {
  const { frames } = useApp();
  const element = useRef<Element>(null);
  useEffect(() => {
    const write = skipUnchangedWrites((content: string) => {
      if (element.current !== null) element.current.textContent = content;
    });
    return frames.add(({ time }) => write(text(time)), TEXT_UPDATE_INTERVAL_MS);
  }, [frames, text]);
  return element;
}
