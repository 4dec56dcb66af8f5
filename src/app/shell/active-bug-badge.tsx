import { Bug } from 'lucide-react';
import { partsHiddenByLesson } from '../store/modes/lesson-view.js';
import { useApp, useWords, useAppState } from '../ui/app-context.js';
import { capitalizeName } from '../ui/formatting.js';

/**
 * A red badge that names the active bug or rule edit, and opens Break it when clicked. If the top bar also shows a
 * mode's name, the badge shrinks to its icon.
 */
export function ActiveBugBadge() {
  const words = useWords();
  const { raftarium } = useApp();
  const { mistakes } = useAppState((state) => state.moment.world.oddities);
  const preset = useAppState((state) => state.moment.world.preset);
  const editedLineCount = useAppState((state) => Object.keys(state.moment.world.edits).length);
  // Hide the badge until a lesson has introduced terms. Such early steps use a bug only to imitate a system that is
  // simpler than Raft.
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
