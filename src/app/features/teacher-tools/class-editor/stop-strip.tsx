import { memo, useEffect, useRef, type KeyboardEvent } from 'react';
import { flushSync } from 'react-dom';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import type { PresenterWords } from '../../../../i18n/en/presenter.js';
import type { StoryStop } from '../../../../teaching/scenarios/story-items.js';
import { useApp, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import type { ClassEditor } from './class-editor.js';
import { editableStopsOf } from './scratch-item.js';
import { deleteStop } from './stop-actions.js';
import { countNumberedStops, indexOfStop, stopKeyOf } from './stop-editing.js';
import { useStopThumbnails } from './use-stop-thumbnails.js';

/** Names a stop by the number that it has on the timeline and in class. */
export const stopLabelOf = (
  { place, number }: StoryStop,
  stops: readonly StoryStop[],
  words: PresenterWords['editor'],
): string =>
  place === 'between' ? words.stopOf(number, countNumberedStops(stops)) : words.places[place];

const Thumbnail = memo(function Thumbnail({ svg }: { readonly svg: string }): Markup {
  // The picture export has escaped all text in the SVG.
  return (
    <span
      className="class-editor-thumbnail"
      aria-hidden="true"
      dangerouslySetInnerHTML={{ __html: svg }}
    />
  );
});

/** A picture of each stop. The arrow keys, Home and End select a stop, and Delete deletes it. */
export function StopStrip({ editor }: { readonly editor: ClassEditor }): Markup {
  const { raftarium: scratch } = useApp();
  const words = useLocalizedCatalog(presenterWords).editor;
  const stops = useAppState(editableStopsOf);
  const isAtStop = useAppState((state) => state.isAtStop);
  const index = useAppState(({ lastStop }) =>
    lastStop === null ? 0 : indexOfStop(stops, lastStop),
  );
  const thumbnails = useStopThumbnails(stops, index);
  const strip = useRef<HTMLDivElement>(null);
  useEffect(() => revealChild(strip.current, index), [index]);
  const focusSelected = (): void =>
    strip.current?.querySelector<HTMLElement>('[tabindex="0"]')?.focus();
  function onKeyDown(event: KeyboardEvent): void {
    const targets: Record<string, number> = {
      ArrowLeft: Math.max(0, index - 1),
      ArrowRight: Math.min(index + 1, stops.length - 1),
      Home: 0,
      End: stops.length - 1,
    };
    const target = stops[targets[event.key] ?? -1];
    if (target !== undefined) flushSync(() => scratch.goToStop(target));
    else if (['Delete', 'Backspace'].includes(event.key))
      flushSync(() => deleteStop(editor, index));
    else return;
    event.preventDefault();
    focusSelected();
  }
  return (
    <div className="class-editor-strip" role="toolbar" aria-label={words.stops} ref={strip}>
      {stops.map((stop, i) => (
        <button
          key={stopKeyOf(stop, stops)}
          type="button"
          className="plain"
          aria-label={[stopLabelOf(stop, stops, words), thumbnails[i]?.headline]
            .filter(Boolean)
            .join(words.separator)}
          aria-current={isAtStop && i === index}
          tabIndex={i === index ? 0 : -1}
          onKeyDown={onKeyDown}
          onClick={(event) => {
            // The page would take the focus from a clicked button, and the strip's keys need it.
            event.stopPropagation();
            event.currentTarget.focus();
            scratch.goToStop(stop);
          }}
        >
          {stop.place === 'between' && stop.number}
          <Thumbnail svg={thumbnails[i]?.svg ?? ''} />
        </button>
      ))}
    </div>
  );
}

/** Scrolls the strip sideways until a child is in view. Unlike `scrollIntoView`, this leaves the sheet where it is. */
function revealChild(strip: HTMLElement | null, index: number): void {
  const child = strip?.children[index]?.getBoundingClientRect();
  if (strip === null || child === undefined) return;
  const { left, right } = strip.getBoundingClientRect();
  const margin = child.width / 2;
  strip.scrollBy(
    Math.min(0, child.left - margin - left) + Math.max(0, child.right + margin - right),
    0,
  );
}
