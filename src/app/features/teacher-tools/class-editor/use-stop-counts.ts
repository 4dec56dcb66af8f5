import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { deepEqual } from '../../../../core/util/paged-array.js';
import { entriesOf, type ClassEditor, type ClassEntry } from './class-editor.js';
import { stopsOf, openForEditing } from './scratch-item.js';
import { countNumberedStops } from './stop-editing.js';

/** The pause before each item is counted, in ms. An edit restarts it. */
const COUNT_DELAY_MS = 300;

/** Returns a function that gives an item's number of stops. Items must be simulated first, so they are counted one by one. */
export function useStopCounts(editor: ClassEditor): (entry: ClassEntry) => number | undefined {
  const { shown, selected, scratch } = useStore(editor.store);
  const [counted, setCounted] = useState<
    Readonly<Record<string, { entry: ClassEntry; count: number }>>
  >({});
  useEffect(() => {
    const entry = entriesOf(shown?.stored).find(
      ({ id, item }) => !deepEqual(counted[id]?.entry.item, item),
    );
    if (entry === undefined || scratch === null) return undefined;
    const countStops = async (): Promise<void> => {
      const opened = deepEqual(entry, selected)
        ? scratch
        : await openForEditing(editor.page, entry.item);
      const count = countNumberedStops(stopsOf(opened));
      setCounted((others) => ({ ...others, [entry.id]: { entry, count } }));
    };
    const timer = setTimeout(() => void countStops(), COUNT_DELAY_MS);
    return () => clearTimeout(timer);
  }, [editor, shown, selected, scratch, counted]);
  return ({ id }) => counted[id]?.count;
}
