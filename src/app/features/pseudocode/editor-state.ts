import { useState } from 'react';
import type { EditableLineName } from '../../../core/edits/editable-lines.js';
import type { PseudocodeProcedure } from '../../../teaching/explain/pseudocode.js';
import { useIsRecorded, useAppState, useIsLive } from '../../ui/app-context.js';

/** The lines being edited. A key is the id of a procedure and the text of one of its lines. */
export interface PseudocodeEditorState {
  /** The editable lines for each key. */
  readonly editableLines: ReadonlyMap<string, readonly EditableLineName[]>;
  readonly isEdited: (name: EditableLineName) => boolean;
  /** The key whose fields are all shown. */
  readonly openKey: string | null;
  /** The key under which the search panel appears; null if nothing is being edited. */
  readonly searchPanelKey: string | null;
  readonly select: (key: string, isOpen: boolean) => void;
}

export function usePseudocodeEditorState(
  procedures: readonly PseudocodeProcedure[],
): PseudocodeEditorState {
  const edits = useAppState((state) => state.moment.world.edits);
  // The code of real nodes cannot be edited.
  const isExternal = [useIsLive(), useIsRecorded()].includes(true);
  const [selected, setSelected] = useState({ key: '', isOpen: false });
  const editableLines = new Map(
    (isExternal ? [] : procedures).flatMap(({ id, lines }) =>
      lines.map(({ text, editable = [] }): [string, readonly EditableLineName[]] => [
        `${id} ${text}`,
        editable,
      ]),
    ),
  );
  const isEdited = (name: EditableLineName) => Object.hasOwn(edits, name);
  const openKey = selected.isOpen && editableLines.has(selected.key) ? selected.key : null;
  const firstEditedKey = [selected.key, ...editableLines.keys()].find((key) =>
    editableLines.get(key)?.some(isEdited),
  );
  return {
    editableLines,
    isEdited,
    openKey,
    searchPanelKey: openKey ?? firstEditedKey ?? null,
    select: (key, isOpen) => setSelected({ key, isOpen }),
  };
}
