import { Bug } from 'lucide-react';
import { partsHiddenByLesson } from '../store/modes/lesson-view.js';
import { useApp, useWords, useAppState } from '../ui/app-context.js';
import { capitalizeName } from '../ui/formatting.js';

/** Shows the active bug or edit in red as a reminder. Clicking it opens Break it. Beside a mode's name, only its icon is visible. */
export function ActiveBugBadge() {
  const words = useWords();
  const { raftarium } = useApp();
  const { mistakes } = useAppState((state) => state.moment.world.oddities);
  const preset = useAppState((state) => state.moment.world.preset);
  const editedLineCount = useAppState((state) => Object.keys(state.moment.world.edits).length);
  // A lesson that has not reached terms yet uses a bug only to imitate a system that is simpler than Raft.
  const isBeforeRaft = useAppState((state) => partsHiddenByLesson(state).includes('terms'));
  const names = [...new Set(Object.values(mistakes))].map((name) =>
    capitalizeName(words.bugNames[name]),
  );
  if (preset === 'memory-only') names.push(`${words.preset[preset]}: ${words.preset.unsafe}`);
  if (names.length === 0 && editedLineCount > 0) names.push(words.top.edited(editedLineCount));
  if (names.length === 0 || isBeforeRaft) return null;
  const fullText = names.join(', ');
  return (
    <button
      type="button"
      className="bar-badge plain"
      title={fullText}
      onClick={() => raftarium.toggleSheet('break-it')}
    >
      <Bug size="1.2em" aria-hidden="true" />
      <span className="truncated">
        {names.length < 2 ? fullText : words.top.bugCount(names.length)}
      </span>
    </button>
  );
}
