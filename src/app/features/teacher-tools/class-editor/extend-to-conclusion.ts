import { contentOfItem, type ClassItem } from '../../../../formats/class-document.js';
import { loadWithProgress } from '../../../store/runs/load-with-progress.js';
import type { Raftarium } from '../../../store/store.js';
import { draftStops, findEndTime } from '../../presenting/class/own-run-stops.js';
import { playToConclusion } from '../../presenting/class/run-conclusion.js';
import { mergeStops } from './stop-editing.js';

/** Adds stops to an item that is open in a scratch store, if it ends before its conclusion. An author's end stays. */
export async function extendToConclusion(
  scratch: Raftarium,
  item: ClassItem,
): Promise<'extended' | 'unchanged' | 'too-long'> {
  const { document } = contentOfItem(item);
  const description = scratch.store.getState().runDescription;
  if (document === undefined || description?.outline === undefined) return 'unchanged';
  const { outline, savedAs, name, end } = description;
  const isDrafted = savedAs !== undefined;
  if (!isDrafted && (name !== null || end !== undefined)) return 'unchanged';
  const [run, { id }] = [scratch.run(), scratch.branch()];
  const conclusion = await loadWithProgress(scratch, playToConclusion(run, id));
  if (conclusion === null) return 'too-long';
  const isCovered = isDrafted
    ? findEndTime(run, id, conclusion, 0) <= outline.recordedUntil
    : conclusion.world.time <= outline.stops.at(-1)!.at;
  if (isCovered) return 'unchanged';
  const drafted = await loadWithProgress(scratch, draftStops(run, document, conclusion));
  if (drafted === null) return 'unchanged';
  const stops = isDrafted
    ? drafted.stops
    : mergeStops(outline.stops.slice(0, -1), drafted.stops, undefined);
  scratch.setRunDescription({ ...description, outline: { ...outline, stops } });
  return 'extended';
}
