import { useEffect, useMemo, useState } from 'react';
import type { StoryStop } from '../../../../teaching/scenarios/story-items.js';
import { useDiagramLayers } from '../../../diagrams/diagram-layers.js';
import { stopHeadlineOf } from '../../../diagrams/headline/stop-headline.js';
import { useApp, useAppState, useWords } from '../../../ui/app-context.js';
import { createScratchPage, showEditedStop } from '../../sharing/export/scratch-page.js';
import { openStopPictures, type StopPictures } from '../../sharing/export/stop-pictures.js';
import { stopKeyOf } from './stop-editing.js';

/** The pause between two pictures, in ms, in which the page handles input. */
const DRAW_DELAY_MS = 30;

interface StopThumbnail {
  readonly svg: string;
  /** The start has none. */
  readonly headline: string | undefined;
}

/** Returns the picture of each stop. They are drawn one by one, nearest to the selection first; an outdated one stays meanwhile. */
export function useStopThumbnails(
  stops: readonly StoryStop[],
  selected: number,
): readonly (StopThumbnail | undefined)[] {
  const { raftarium: scratch } = useApp();
  const words = useWords();
  // Headlines are read from a copy, so that the editor stays at its moment.
  const copy = useMemo(() => createScratchPage(scratch), [scratch]);
  const layers = useDiagramLayers();
  const { theme, language } = useAppState((state) => state.preferences);
  const runTitle = useAppState((state) => state.runDescription?.title);
  const [painter, setPainter] = useState<StopPictures | null>(null);
  const [isDrawing, setDrawing] = useState(false);
  const [drawn, setDrawn] = useState<
    Readonly<Record<string, StopThumbnail & { painter: StopPictures; text: string }>>
  >({});
  useEffect(() => {
    const opening = openStopPictures(scratch, { layers, theme, language });
    void opening.then(setPainter);
    return () => void opening.then(({ close }) => close());
  }, [scratch, layers, theme, language]);
  useEffect(() => {
    const textOf = ({ place, title, why, picture }: StoryStop): string =>
      JSON.stringify([place === 'start' && runTitle, title, why, picture]);
    const next = stops
      .toSorted((a, b) => Math.abs(a.number - selected) - Math.abs(b.number - selected))
      .find((stop) => {
        const known = drawn[stopKeyOf(stop, stops)];
        return known?.painter !== painter || known.text !== textOf(stop);
      });
    if (painter === null || next === undefined || isDrawing) return undefined;
    const draw = async (): Promise<void> => {
      setDrawing(true);
      const svg = await painter.svgOf(next).catch(() => '');
      showEditedStop(copy, scratch, next);
      const headline = stopHeadlineOf(copy.store.getState(), words)?.title;
      setDrawn((others) => ({
        ...others,
        [stopKeyOf(next, stops)]: { painter, text: textOf(next), svg, headline },
      }));
      setDrawing(false);
    };
    const timer = setTimeout(() => void draw(), DRAW_DELAY_MS);
    return () => clearTimeout(timer);
  }, [stops, selected, runTitle, painter, drawn, isDrawing, copy, scratch, words]);
  return stops.map((stop) => drawn[stopKeyOf(stop, stops)]);
}
