import { ArrowRight, Scale, Trash2 } from 'lucide-react';
import { useState } from 'react';
import { branchesWords } from '../../../i18n/catalogs/branches.js';
import { useApp, useWords, useAppState, useCatalogWords } from '../../ui/app-context.js';
import { branchDisplayName } from '../../ui/branch-name.js';
import { formatMs } from '../../ui/formatting.js';
import { BranchComparison } from './branch-comparison.js';
import './branch-list.css';

/** The branches of the run, with buttons to rename, open, compare and delete them. */
export function BranchList() {
  const pageWords = useWords();
  const words = useCatalogWords(branchesWords);
  const { raftarium } = useApp();
  const branches = useAppState((state) => state.branches);
  const current = useAppState((state) => state.branch.id);
  const deleted = useAppState((state) => state.lastDeletedBranch);
  const [compared, setCompared] = useState<number | null>(null);
  const other = branches.find(({ id }) => id === compared && id !== current);
  return (
    <div className="branch-list">
      {deleted !== null && (
        <p className="row" role="status">
          {words.deleted(branchDisplayName(deleted, pageWords))}{' '}
          <button type="button" onClick={() => raftarium.restoreBranch()}>
            {words.restore}
          </button>
        </p>
      )}
      <ul className="branches">
        {branches.map((branch) => (
          <li key={branch.id} aria-current={branch.id === current}>
            <input
              key={branchDisplayName(branch, pageWords)}
              aria-label={words.name}
              defaultValue={branchDisplayName(branch, pageWords)}
              maxLength={MAX_NAME_LENGTH}
              onKeyDown={(event) => {
                if (event.key === 'Enter') event.currentTarget.blur();
              }}
              onBlur={(event) => {
                const name = event.target.value.trim();
                if (name !== branchDisplayName(branch, pageWords))
                  raftarium.renameBranch(branch.id, name === '' ? null : name);
              }}
            />
            <small>
              {branch.parent === null ? words.start : words.from(formatMs(branch.forkAt))}
              {branch.id === current && ` · ${words.here}`}
            </small>
            {branch.id !== current && (
              <>
                <button
                  type="button"
                  className="icon"
                  aria-label={words.goTo(branchDisplayName(branch, pageWords))}
                  title={words.goTo(branchDisplayName(branch, pageWords))}
                  onClick={() => raftarium.goToBranch(branch.id)}
                >
                  <ArrowRight size={18} />
                </button>
                <button
                  type="button"
                  className="icon"
                  aria-label={words.compareWith(branchDisplayName(branch, pageWords))}
                  title={words.compareWith(branchDisplayName(branch, pageWords))}
                  aria-expanded={branch === other}
                  onClick={() => setCompared(branch === other ? null : branch.id)}
                >
                  <Scale size={18} />
                </button>
              </>
            )}
            {branch.parent !== null && (
              <button
                type="button"
                className="icon"
                aria-label={words.remove(branchDisplayName(branch, pageWords))}
                title={words.remove(branchDisplayName(branch, pageWords))}
                onClick={() => raftarium.removeBranch(branch.id)}
              >
                <Trash2 size={18} />
              </button>
            )}
          </li>
        ))}
      </ul>
      {other === undefined ? (
        <p className="note">{words.note}</p>
      ) : (
        <BranchComparison otherBranchId={other.id} />
      )}
    </div>
  );
}

const MAX_NAME_LENGTH = 60;
