import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { ClassEditor } from './class-editor.js';
import { openClassEntry } from './open-entry.js';
import { stopsOf } from './class-actions.js';
import type { ClassEntry } from './class-storage.js';
import { countNumberedStops } from './stop-editing.js';

/** The pause before each item is counted, in ms. An edit restarts it. */
const COUNT_DELAY_MS = 300;

/** Returns a function that gives an item's number of stops. Items must be simulated first, so they are counted one by one. */
export function useStopCounts(editor: ClassEditor): (entry: ClassEntry) => number | undefined {
  const { entries, selected, scratch } = useStore(editor.store);
  const [counted, setCounted] = useState<
    Readonly<Record<string, { entry: ClassEntry; count: number }>>
  >({});
  useEffect(() => {
    const entry = entries.find(
      ({ id, revision }) => counted[id] === undefined || counted[id].entry.revision !== revision,
    );
    if (entry === undefined || scratch === null) return undefined;
    const countStops = async (): Promise<void> => {
      const opened = entry.id === selected?.id ? scratch : await openClassEntry(editor.page, entry);
      const count = countNumberedStops(stopsOf(opened));
      setCounted((others) => ({ ...others, [entry.id]: { entry, count } }));
    };
    const timer = setTimeout(() => void countStops(), COUNT_DELAY_MS);
    return () => clearTimeout(timer);
  }, [editor, entries, selected, scratch, counted]);
  return ({ id }) => counted[id]?.count;
}
