import type { ClassEditor, ClassSection } from './class-editor.js';
import { saveStop, setStops, stopsOf } from './class-actions.js';
import { hasTypedWords, indexOfStop, withoutStops } from './stop-editing.js';

/** Reverses the latest removal or addition. An addition that has been edited since stays in the class. */
export async function undoClassChange(editor: ClassEditor): Promise<void> {
  const { changes } = editor.state;
  const change = changes.at(-1);
  if (change === undefined) return;
  editor.store.setState({ changes: changes.slice(0, -1), notice: null });
  if (!(await selectItemOf(editor, change))) return;
  if (!change.isAddition) {
    if (!(await putBack(editor, change))) editor.store.setState({ changes });
  } else if (isEdited(editor, change)) editor.notify('editsKept');
  else await takeOut(editor, change);
}

/** Puts back the addition that Undo took out last. */
export async function redoAddition(editor: ClassEditor): Promise<void> {
  const { undone } = editor.state;
  const part = undone.at(-1);
  if (part === undefined) return;
  editor.store.setState({ undone: undone.slice(0, -1) });
  if (!(await selectItemOf(editor, part))) return;
  if (await putBack(editor, part))
    editor.notify(editor.state.notice, { ...part, isAddition: true });
  else editor.store.setState({ undone });
}

/** Selects the item to which a part's stops belong. Returns false if that item is gone. */
async function selectItemOf(editor: ClassEditor, part: ClassSection): Promise<boolean> {
  if ('entries' in part) return true;
  const { entries, selected, scratch } = editor.state;
  if (!entries.some(({ id }) => id === part.id)) return false;
  if (part.id !== selected?.id || scratch === null) await editor.select(part.id);
  return editor.state.selected?.id === part.id;
}

function isEdited({ state }: ClassEditor, part: ClassSection): boolean {
  if ('stops' in part)
    return stopsOf(state.scratch).some(
      (stop) => indexOfStop(part.stops, stop) >= 0 && hasTypedWords(stop),
    );
  return part.entries.some((added) =>
    state.entries.some(
      ({ id, name, revision }) =>
        id === added.id && (name !== added.name || revision !== added.revision),
    ),
  );
}

async function takeOut(editor: ClassEditor, part: ClassSection): Promise<void> {
  editor.store.setState(({ undone }) => ({ undone: [...undone, part] }));
  if ('entries' in part) return editor.takeOut(part.entries, part.index);
  const stops = stopsOf(editor.state.scratch);
  const index = stops.findIndex((stop) => indexOfStop(part.stops, stop) >= 0);
  const rest = index < 0 ? null : withoutStops(stops, index, part.stops.length);
  if (rest !== null) setStops(editor, rest, index);
}

/** Adds a part again, but keeps text that was typed at the same moments since. Returns false if there is no room. */
async function putBack(editor: ClassEditor, part: ClassSection): Promise<boolean> {
  if ('entries' in part) {
    await editor.insert(part.entries, part.index);
    return true;
  }
  const typed = stopsOf(editor.state.scratch).filter(
    (stop) => stop.place !== 'start' && hasTypedWords(stop),
  );
  const [first, ...more] = part.stops.map((stop) => typed[indexOfStop(typed, stop)] ?? stop);
  return first === undefined || saveStop(editor, first, ...more);
}
