import { useApp, useMessages, useSlice } from '../../ui/app-context.js';
import { asHeading } from '../../ui/terms.js';
import './mistake-mark.css';

/** Shows the active bug or edit in red as a reminder. Clicking it opens the lab or the edited lines. */
export function MistakeMark() {
  const words = useMessages();
  const { raftarium } = useApp();
  const { mistakes } = useSlice((state) => state.moment.world.oddities);
  const preset = useSlice((state) => state.moment.world.preset);
  const edited = useSlice((state) => Object.keys(state.moment.world.edits).length);
  const names = [...new Set(Object.values(mistakes))].map((name) =>
    asHeading(words.mistakes[name]),
  );
  if (preset === 'memory-only') names.push(`${words.preset[preset]}: ${words.preset.unsafe}`);
  const isEdited = names.length === 0 && edited > 0;
  if (isEdited) names.push(words.top.edited(edited));
  if (names.length === 0) return null;
  const all = names.join(', ');
  return (
    <button
      type="button"
      className="mistake-mark"
      title={all}
      onClick={() => (isEdited ? raftarium.turnTo('code') : raftarium.openAbove('lab'))}
    >
      {names.length < 2 ? all : words.top.bugCount(names.length)}
    </button>
  );
}
