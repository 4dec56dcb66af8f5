import { useEffect, useRef, useState } from 'react';
import { mistakesAt } from '../../../core/history/rerun.js';
import { FIRST_FIVE, type MistakeName } from '../../../core/edits/bugs.js';
import { GROUPS, type GroupName } from '../../../teaching/bug-lab/repros.js';
import { useMessages, useSlice } from '../../ui/app-context.js';
import { Dialog } from '../../ui/dialog.js';
import { asHeading } from '../../ui/terms.js';
import { MistakeCard } from './mistake-card.js';
import { useLabWords } from './words.js';
import './lab.css';

const groups = Object.entries(GROUPS) as readonly [GroupName, readonly MistakeName[]][];

/** The bug lab: for each bug a description, its effect, and a run that shows it. */
export function Lab({ onClose }: { readonly onClose: () => void }) {
  const words = useLabWords();
  const { help } = useMessages();
  const moment = useSlice((state) => state.moment);
  const on = mistakesAt(moment).map(({ mistake }) => mistake);
  const [chosen, setChosen] = useState<MistakeName>(on[0] ?? (FIRST_FIVE[0] as MistakeName));
  return (
    <Dialog title={words.title} close={help.close} className="lab" onClose={onClose}>
      <p className="note">{words.intro}</p>
      <div className="lab-body">
        <List chosen={chosen} on={on} onChoose={setChosen} />
        <Select chosen={chosen} onChoose={setChosen} />
        <MistakeCard key={chosen} mistake={chosen} onDone={onClose} />
      </div>
    </Dialog>
  );
}

interface ChoiceProps {
  readonly chosen: MistakeName;
  readonly on: readonly MistakeName[];
  readonly onChoose: (mistake: MistakeName) => void;
}

function List({ chosen, on, onChoose }: ChoiceProps) {
  const words = useLabWords();
  const names = useMessages().mistakes;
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
      {groups.map(([group, mistakes]) => (
        <section key={group} aria-label={words.groups[group]}>
          <h3>{words.groups[group]}</h3>
          <ul>
            {mistakes.map((mistake) => (
              <li key={mistake}>
                <button
                  type="button"
                  className={on.includes(mistake) ? 'on' : ''}
                  aria-current={mistake === chosen}
                  onClick={() => onChoose(mistake)}
                >
                  {asHeading(names[mistake])}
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
function Select({ chosen, onChoose }: Omit<ChoiceProps, 'on'>) {
  const words = useLabWords();
  const names = useMessages().mistakes;
  return (
    <select
      className="lab-select"
      aria-label={words.list}
      value={chosen}
      onChange={(event) => onChoose(event.target.value as MistakeName)}
    >
      {groups.map(([group, mistakes]) => (
        <optgroup key={group} label={words.groups[group]}>
          {mistakes.map((mistake) => (
            <option key={mistake} value={mistake}>
              {asHeading(names[mistake])}
            </option>
          ))}
        </optgroup>
      ))}
    </select>
  );
}
