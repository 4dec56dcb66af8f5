import { useEffect, useRef, useState } from 'react';
import { activeBugsAt } from '../../../core/history/corrected-rerun.js';
import { BEGINNER_BUG_NAMES, type BugName } from '../../../core/edits/bugs.js';
import { BUG_GROUPS, type BugGroupName } from '../../../teaching/bug-lab/repros.js';
import { useApp, useWords, useAppState } from '../../ui/app-context.js';
import { ModalDialog } from '../../ui/dialog.js';
import { capitalizeName } from '../../ui/formatting.js';
import { BugCard } from './bug-card.js';
import { useBugLabWords } from './words.js';
import './bug-lab-dialog.css';

const bugGroups = Object.entries(BUG_GROUPS) as readonly [BugGroupName, readonly BugName[]][];

/** The bug lab: for each bug a description, its effect, and a run that shows it. */
export function BugLabDialog() {
  const { raftarium: app } = useApp();
  const onClose = () => app.toggleSheet(null);
  const words = useBugLabWords();
  const { help } = useWords();
  const moment = useAppState((state) => state.moment);
  const activeBugs = activeBugsAt(moment).map(({ mistake }) => mistake);
  const [selected, setSelected] = useState<BugName>(
    activeBugs[0] ?? (BEGINNER_BUG_NAMES[0] as BugName),
  );
  return (
    <ModalDialog title={words.title} closeLabel={help.close} className="lab" onClose={onClose}>
      <p className="note">{words.intro}</p>
      <div className="lab-body">
        <BugList selected={selected} on={activeBugs} onSelect={setSelected} />
        <BugSelect selected={selected} onSelect={setSelected} />
        <BugCard key={selected} bug={selected} onDone={onClose} />
      </div>
    </ModalDialog>
  );
}

interface BugPickerProps {
  readonly selected: BugName;
  readonly on: readonly BugName[];
  readonly onSelect: (bug: BugName) => void;
}

function BugList({ selected, on, onSelect }: BugPickerProps) {
  const words = useBugLabWords();
  const bugNames = useWords().bugNames;
  const list = useRef<HTMLElement>(null);
  // The dialog opens after this effect, and cannot scroll before.
  useEffect(() => {
    const frame = requestAnimationFrame(() =>
      list.current?.querySelector('[aria-current="true"]')?.scrollIntoView({ block: 'nearest' }),
    );
    return () => cancelAnimationFrame(frame);
  }, []);
  return (
    <nav ref={list} className="lab-list" aria-label={words.list}>
      {bugGroups.map(([group, bugs]) => (
        <section key={group} aria-label={words.groups[group]}>
          <h3>{words.groups[group]}</h3>
          <ul>
            {bugs.map((bug) => (
              <li key={bug}>
                <button
                  type="button"
                  className={on.includes(bug) ? 'on' : ''}
                  aria-current={bug === selected}
                  onClick={() => onSelect(bug)}
                >
                  {capitalizeName(bugNames[bug])}
                </button>
              </li>
            ))}
          </ul>
        </section>
      ))}
    </nav>
  );
}

/** Replaces the list on narrow pages. */
function BugSelect({ selected, onSelect }: Omit<BugPickerProps, 'on'>) {
  const words = useBugLabWords();
  const bugNames = useWords().bugNames;
  return (
    <select
      className="lab-select"
      aria-label={words.list}
      value={selected}
      onChange={(event) => onSelect(event.target.value as BugName)}
    >
      {bugGroups.map(([group, bugs]) => (
        <optgroup key={group} label={words.groups[group]}>
          {bugs.map((bug) => (
            <option key={bug} value={bug}>
              {capitalizeName(bugNames[bug])}
            </option>
          ))}
        </optgroup>
      ))}
    </select>
  );
}
