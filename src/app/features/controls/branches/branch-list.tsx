import { Pencil, Scale, Trash2 } from 'lucide-react';
import { useState } from 'react';
import type { Branch } from '../../../../core/history/run-source.js';
import { branchesWords } from '../../../../i18n/catalogs/branches.js';
import { useApp, useWords, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import { useBlurOnLeave } from '../../../ui/use-blur-on-leave.js';
import { branchDisplayName } from '../../../ui/branch-name.js';
import { formatMs } from '../../../ui/formatting.js';
import { BranchComparison } from './branch-comparison.js';
import './branch-list.css';

/** The branches of the run, with buttons to open, rename, compare and delete them. */
export function BranchList() {
  const pageWords = useWords();
  const words = useLocalizedCatalog(branchesWords);
  const { raftarium } = useApp();
  const branches = useAppState((state) => state.branches);
  const current = useAppState((state) => state.branch.id);
  const [compared, setCompared] = useState<number | null>(null);
  const [renamed, setRenamed] = useState<number | null>(null);
  const nameOf = (branch: Branch) => branchDisplayName(branch, pageWords);
  const other = branches.find(({ id }) => id === compared && id !== current);
  return (
    <div className="branch-list">
      <ul className="branches">
        {branches.map((branch) => (
          <li className="line" key={branch.id} aria-current={branch.id === current}>
            {branch.id === renamed ? (
              <NameField branch={branch} onDone={() => setRenamed(null)} />
            ) : (
              <button
                type="button"
                className="branch-name text-button"
                title={words.goTo(nameOf(branch))}
                onClick={() => branch.id !== current && raftarium.reopenBranch(branch.id)}
              >
                {nameOf(branch)}
              </button>
            )}
            <small className="note">
              {branch.parent === null ? words.start : words.from(formatMs(branch.forkAt))}
              {branch.id === current && ` · ${words.here}`}
            </small>
            <button
              type="button"
              className="icon rename"
              aria-label={words.rename(nameOf(branch))}
              title={words.rename(nameOf(branch))}
              onClick={() => setRenamed(branch.id)}
            >
              <Pencil size={18} />
            </button>
            {branch.id !== current && (
              <button
                type="button"
                className="icon"
                aria-label={words.compareWith(nameOf(branch))}
                title={words.compareWith(nameOf(branch))}
                aria-expanded={branch === other}
                onClick={() => setCompared(branch === other ? null : branch.id)}
              >
                <Scale size={18} />
              </button>
            )}
            {branch.parent !== null && (
              <button
                type="button"
                className="icon"
                aria-label={words.remove(nameOf(branch))}
                title={words.remove(nameOf(branch))}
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

const focusAndSelect = (field: HTMLInputElement | null): void => {
  field?.focus();
  field?.select();
};

/** A field for renaming a branch. It saves on blur, and Enter returns the focus to the button that opened it. */
function NameField({ branch, onDone }: { readonly branch: Branch; readonly onDone: () => void }) {
  const { raftarium } = useApp();
  const oldName = branchDisplayName(branch, useWords());
  useBlurOnLeave();
  return (
    <input
      ref={focusAndSelect}
      aria-label={useLocalizedCatalog(branchesWords).name}
      defaultValue={oldName}
      maxLength={MAX_NAME_LENGTH}
      onKeyDown={(event) => {
        if (event.key !== 'Enter') return;
        // Prevent Enter from also pressing the Rename button, which gets the focus next.
        event.preventDefault();
        event.currentTarget.parentElement?.querySelector<HTMLElement>('.rename')?.focus();
      }}
      onBlur={({ target }) => {
        const name = target.value.trim();
        if (name !== oldName) raftarium.renameBranch(branch.id, name === '' ? null : name);
        onDone();
      }}
    />
  );
}
