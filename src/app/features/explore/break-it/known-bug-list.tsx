import { ArrowRight, Pencil } from 'lucide-react';
import { useEffect, useRef } from 'react';
import type { BugName } from '../../../../core/edits/bugs.js';
import { BUG_GROUPS, type BugGroupName } from '../../../../teaching/bug-lab/repros.js';
import { useApp, useAppState, useWords } from '../../../ui/app-context.js';
import { capitalizeName } from '../../../ui/formatting.js';
import { useBugLabWords } from '../../panels/violations/words.js';
import { findBugs } from './find-bugs-and-rules.js';

const GROUPS = Object.entries(BUG_GROUPS) as readonly [BugGroupName, readonly BugName[]][];

interface Props {
  readonly query: string;
  /** The known bug that the rule editor currently shows. */
  readonly bug: BugName | null;
  readonly onQuery: (query: string) => void;
  readonly onPick: (bug: BugName) => void;
  readonly onEdit: () => void;
}

/** Lists the known bugs by topic, with a search field and a link to the challenges. */
export function KnownBugList({ query, bug: current, onQuery, onPick, onEdit }: Props) {
  const words = useBugLabWords();
  const { bugNames, sheets } = useWords();
  const { raftarium } = useApp();
  const active = useAppState((state) => state.moment.world.oddities.mistakes);
  const list = useRef<HTMLElement>(null);
  useEffect(() => {
    list.current?.querySelector('[aria-current="true"]')?.scrollIntoView({ block: 'nearest' });
  }, []);
  const isSearching = query.trim() !== '';
  const listed = isSearching ? findBugs(query) : GROUPS.flatMap(([, bugs]) => bugs);
  // The group with the best match comes first.
  const groups = GROUPS.map(([group, bugs]) => ({
    group,
    bugs: listed.filter((bug) => bugs.includes(bug)),
    rank: listed.findIndex((bug) => bugs.includes(bug)),
  }))
    .filter(({ bugs }) => bugs.length > 0)
    .toSorted((a, b) => a.rank - b.rank);
  return (
    <div className="gallery-index bug-index column scrolling">
      <input
        type="search"
        aria-label={words.search}
        placeholder={words.search}
        value={query}
        onChange={({ target }) => onQuery(target.value)}
      />
      <nav className="scrolling" ref={list} aria-label={words.list}>
        <button type="button" className="index-item text-button edit-freely" onClick={onEdit}>
          <Pencil size="1em" aria-hidden="true" /> {words.editFreely}
        </button>
        <p className="subheading" role="status">
          {words.count(listed.length)}
        </p>
        {groups.map(({ group, bugs }) => (
          <details
            key={group}
            open={isSearching || (current === null ? group === 'first' : bugs.includes(current))}
          >
            <summary>
              {words.groups[group]} <small className="note">{bugs.length}</small>
            </summary>
            {bugs.map((bug) => (
              <button
                key={bug}
                type="button"
                className={`index-item text-button ${Object.values(active).includes(bug) ? 'on' : ''}`}
                aria-current={bug === current}
                onClick={() => onPick(bug)}
              >
                {capitalizeName(bugNames[bug])}
              </button>
            ))}
          </details>
        ))}
      </nav>
      <button type="button" onClick={() => raftarium.toggleSheet('challenges')}>
        {sheets.challenges} <ArrowRight size="1em" aria-hidden="true" />
      </button>
    </div>
  );
}
