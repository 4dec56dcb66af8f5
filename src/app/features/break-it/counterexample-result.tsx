import {
  counterexampleSearchWords,
  formatSearchStep,
  formatSearchStepResults,
} from '../../../i18n/catalogs/counterexample-search.js';
import type { Counterexample } from '../../../teaching/model-check/confirm-in-simulation.js';
import { MAX_EXHAUSTIVE_STEPS } from '../../../teaching/model-check/find-counterexample.js';
import { useApp, useCatalogWords } from '../../ui/app-context.js';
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
  const words = useCatalogWords(counterexampleSearchWords);
  if (search?.broken != null) {
    return (
      <h2 className="broken">
        {words.broken(search.broken.violation, search.broken.steps.length)}
      </h2>
    );
  }
  const isOver = search !== null && search.state !== 'searching';
  return (
    <>
      <h2>{isOver ? words.survived : words.title}</h2>
      <p>{search === null ? words.what : <SearchOutcome search={search} />}</p>
    </>
  );
}

/** The state of a search that has found nothing. */
function SearchOutcome({ search: { state, searched } }: Props) {
  const words = useCatalogWords(counterexampleSearchWords);
  const { steps, nodes, randomRuns } = searched;
  if (state !== 'done') return words[state];
  return words.noneFound(steps, nodes[0] ?? 0, randomRuns.toLocaleString('en'));
}

/** The steps of the counterexample, and the progress of the search. */
export function CounterexampleSearchDetails({
  search,
  isAnswerShown,
}: Props & { readonly isAnswerShown: boolean }) {
  const { broken, state } = search;
  return (
    <>
      {broken !== null && <CounterexampleSteps counterexample={broken} />}
      {broken === null && !isAnswerShown && (
        <p className="note" role="status">
          <SearchOutcome search={search} />
        </p>
      )}
      {state === 'searching' && <SearchProgress search={search} />}
    </>
  );
}

const RUN_LENGTHS = Array.from({ length: MAX_EXHAUSTIVE_STEPS }, (_, i) => i + 1);

function SearchProgress({ search: { broken, searched } }: Props) {
  const words = useCatalogWords(counterexampleSearchWords);
  const { raftarium } = useApp();
  const { steps, nodes, randomRuns } = searched;
  const progress = words.progress(steps, nodes[0] ?? 0, randomRuns.toLocaleString('en'));
  return (
    <div className="search-progress">
      {broken === null && (
        <ol className="lengths" aria-hidden="true">
          {RUN_LENGTHS.map((length) => (
            <li key={length} className={length <= steps ? 'done' : undefined}>
              {length}
            </li>
          ))}
        </ol>
      )}
      <p className="note">{broken === null ? steps > 0 && progress : words.shorter}</p>
      <button type="button" onClick={() => searchControllerFor(raftarium).stop()}>
        {words.stop}
      </button>
    </div>
  );
}

/** A step leads to its moment in the run. Steps in which an edited line changes the outcome are marked. */
function CounterexampleSteps({ counterexample }: { readonly counterexample: Counterexample }) {
  const words = useCatalogWords(counterexampleSearchWords);
  const { raftarium } = useApp();

  function showStep(event: number): void {
    raftarium.toggleSheet(null);
    searchControllerFor(raftarium).showEvent(event);
  }

  return (
    <ol className="search-steps">
      {counterexample.steps.map((step) => (
        <li key={step.from}>
          <button type="button" onClick={() => showStep(step.event)}>
            {[...formatSearchStep(step, words), ...formatSearchStepResults(step, words)].join(
              words.space,
            )}
          </button>
        </li>
      ))}
    </ol>
  );
}
