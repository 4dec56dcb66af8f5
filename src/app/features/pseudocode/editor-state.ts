import { useState } from 'react';
import type { LineName } from '../../../core/edits/lines.js';
import type { Procedure } from '../../../teaching/explain/pseudocode.js';
import { useIsSeen, useSlice, useWatched } from '../../ui/app-context.js';

/** The lines being edited. A key is the id of a procedure and the text of one of its lines. */
export interface Bench {
  /** The editable lines for each key. */
  readonly names: ReadonlyMap<string, readonly LineName[]>;
  readonly isEdited: (name: LineName) => boolean;
  /** The key whose fields are all shown. */
  readonly open: string | null;
  /** The key under which the search panel appears; null if nothing is being edited. */
  readonly current: string | null;
  readonly turnTo: (place: string, isOpen: boolean) => void;
}

export function useBench(procedures: readonly Procedure[]): Bench {
  const edits = useSlice((state) => state.moment.world.edits);
  // The code of real nodes cannot be edited.
  const isReal = [useWatched(), useIsSeen()].includes(true);
  const [last, setLast] = useState({ place: '', isOpen: false });
  const names = new Map(
    (isReal ? [] : procedures).flatMap(({ id, lines }) =>
      lines.map(({ text, editable = [] }): [string, readonly LineName[]] => [
        `${id} ${text}`,
        editable,
      ]),
    ),
  );
  const isEdited = (name: LineName) => Object.hasOwn(edits, name);
  const open = last.isOpen && names.has(last.place) ? last.place : null;
  const edited = [last.place, ...names.keys()].find((place) => names.get(place)?.some(isEdited));
  return {
    names,
    isEdited,
    open,
    current: open ?? edited ?? null,
    turnTo: (place, isOpen) => setLast({ place, isOpen }),
  };
}
