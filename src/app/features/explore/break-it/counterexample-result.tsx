import {
  counterexampleSearchWords,
  formatCoverage,
  formatFinding,
  listCounterexampleSteps,
} from '../../../../i18n/catalogs/counterexample-search.js';
import {
  MAX_EXHAUSTIVE_STEPS,
  verdictOf,
} from '../../../../teaching/model-check/find-counterexample.js';
import { useApp, useLocalizedCatalog } from '../../../ui/app-context.js';
import {
  searchControllerFor,
  type CounterexampleSearchState,
} from './counterexample-controller.js';

interface Props {
  readonly search: CounterexampleSearchState;
}

export function CounterexampleSearchAnswer({
  search,
}: {
  readonly search: CounterexampleSearchState | null;
}) {
  const words = useLocalizedCatalog(counterexampleSearchWords);
  const finding = search && formatFinding(search, words);
  if (search !== null && finding !== null) {
    const [answer, ...notes] = finding;
    return (
      <>
        <h2
          className={verdictOf(search) === 'unsafe' ? 'section-title error-text' : 'section-title'}
        >
          {answer}
        </h2>
        {notes.map((note) => (
          <p key={note}>{note}</p>
        ))}
      </>
    );
  }
  const isDone = search?.state === 'done';
  return (
    <>
      <h2 className="section-title">{isDone ? words.survived : words.title}</h2>
      <p>{search === null ? words.what : <SearchOutcome search={search} />}</p>
    </>
  );
}

/** The state of a search that has found no violation of safety. */
function SearchOutcome({ search }: Props) {
  const words = useLocalizedCatalog(counterexampleSearchWords);
  return <>{search.state === 'done' ? formatCoverage(search, words) : words[search.state]}</>;
}

/** The steps of the counterexample, and the progress of the search. */
export function CounterexampleSearchDetails({
  search,
  isAnswerShown,
}: Props & { readonly isAnswerShown: boolean }) {
  const { broken, stall, state } = search;
  return (
    <>
      {(broken ?? stall) !== null && <CounterexampleSteps search={search} />}
      {verdictOf(search) !== 'unsafe' && !isAnswerShown && (
        <p className="note" role="status">
          <SearchOutcome search={search} />
        </p>
      )}
      {state === 'searching' && <SearchProgress search={search} />}
    </>
  );
}

const RUN_LENGTHS = Array.from({ length: MAX_EXHAUSTIVE_STEPS }, (_, i) => i + 1);

function SearchProgress({ search }: Props) {
  const words = useLocalizedCatalog(counterexampleSearchWords);
  const { raftarium } = useApp();
  const { steps, nodes, randomRuns } = search.searched;
  const isUnsafe = verdictOf(search) === 'unsafe';
  const progress = words.progress(steps, nodes[0] ?? 0, randomRuns.toLocaleString('en'));
  return (
    <div className="search-progress">
      {!isUnsafe && (
        <ol className="lengths" aria-hidden="true">
          {RUN_LENGTHS.map((length) => (
            <li key={length} className={length <= steps ? 'done' : undefined}>
              {length}
            </li>
          ))}
        </ol>
      )}
      <p className="note">{isUnsafe ? words.shorter : steps > 0 && progress}</p>
      <button type="button" onClick={() => searchControllerFor(raftarium).stop()}>
        {words.stop}
      </button>
    </div>
  );
}

/**
 * Lists a counterexample's steps as buttons that jump to them. Steps in which an edited line changes the outcome are
 * marked.
 */
function CounterexampleSteps({ search }: Props) {
  const words = useLocalizedCatalog(counterexampleSearchWords);
  const { raftarium } = useApp();

  function showStep(event: number): void {
    raftarium.toggleSheet(null);
    searchControllerFor(raftarium).showEvent(event);
  }

  return (
    <ol className="search-steps">
      {listCounterexampleSteps(search, words).map(({ text, event }) => (
        <li key={`${event} ${text}`}>
          <button className="list-button" type="button" onClick={() => showStep(event)}>
            {text}
          </button>
        </li>
      ))}
    </ol>
  );
}
