import { Play } from 'lucide-react';
import { diffs } from '../../../teaching/bug-lab/diffs.js';
import { judgeWords } from '../../../i18n/catalogs/judge.js';
import type { MistakeName } from '../../../core/edits/bugs.js';
import { useApp, useMessages, useWordsOf } from '../../ui/app-context.js';
import { Diff } from '../bug-lab/diff.js';
import { showMistake } from '../bug-lab/show-mistake.js';
import { useLabWords } from '../bug-lab/words.js';

/** The bugs from the lab that would have the same effect, each with its diff and its shortest run. */
export function Likeness({ mistakes }: { readonly mistakes: readonly MistakeName[] }) {
  const words = useLabWords();
  const judge = useWordsOf(judgeWords);
  const names = useMessages().mistakes;
  const { raftarium } = useApp();
  return (
    <details open>
      <summary>{judge.mistakes(mistakes.map((name) => names[name]))}</summary>
      {mistakes.map((name) => (
        <div key={name}>
          <p>{words.what[name]}</p>
          <Diff lines={diffs[name]} />
          <button type="button" onClick={() => showMistake(raftarium, name)}>
            <Play size={15} fill="currentColor" aria-hidden="true" /> {words.showIt}
          </button>
        </div>
      ))}
    </details>
  );
}
