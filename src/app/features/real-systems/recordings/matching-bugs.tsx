import { Play } from 'lucide-react';
import { BUG_DIFFS } from '../../../../teaching/bug-lab/bug-diffs.js';
import { traceFindingWords } from '../../../../i18n/catalogs/trace-findings.js';
import type { BugName } from '../../../../core/edits/bugs.js';
import { useApp, useWords, useLocalizedCatalog } from '../../../ui/app-context.js';
import { PseudocodeDiff } from '../../panels/violations/pseudocode-diff.js';
import { openBugRepro } from '../../panels/violations/open-bug-repro.js';
import { useBugLabWords } from '../../panels/violations/words.js';

/**
 * Lists the known bugs that would cause the recording's wrong step. Each has a pseudocode diff and a button that opens
 * its shortest run.
 */
export function MatchingKnownBugs({ bugs }: { readonly bugs: readonly BugName[] }) {
  const words = useBugLabWords();
  const judge = useLocalizedCatalog(traceFindingWords);
  const bugNames = useWords().bugNames;
  const { raftarium } = useApp();
  return (
    <details open>
      <summary>{judge.matchingBugs(bugs.map((name) => bugNames[name]))}</summary>
      {bugs.map((name) => (
        <div key={name} className="matching-bug">
          <p>{words.descriptions[name]}</p>
          <PseudocodeDiff lines={BUG_DIFFS[name]} />
          <button type="button" onClick={() => openBugRepro(raftarium, name)}>
            <Play size={15} fill="currentColor" aria-hidden="true" /> {words.showIt}
          </button>
        </div>
      ))}
    </details>
  );
}
