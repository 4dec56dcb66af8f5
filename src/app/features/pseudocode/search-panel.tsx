import { CircleDashed, X } from 'lucide-react';
import { useCallback, useEffect, useRef, useState, type MouseEvent } from 'react';
import { flushSync } from 'react-dom';
import { RUN_FILE_DEFAULTS } from '../../../core/history/run-schema.js';
import { Run } from '../../../core/history/run.js';
import {
  formatSearchStepResults,
  formatSearchStep,
  counterexampleSearchWords,
} from '../../../i18n/catalogs/counterexample-search.js';
import type { Counterexample } from '../../../teaching/model-check/confirm-in-simulation.js';
import {
  MAX_EXHAUSTIVE_STEPS,
  DEFAULT_CLUSTER_SIZES,
} from '../../../teaching/model-check/find-counterexample.js';
import { initialMembersOf } from '../../../core/simulation/initial-members.js';
import { useApp, useAppState, useCatalogWords } from '../../ui/app-context.js';
import { CopyableTextField } from '../../ui/copy-field.js';
import { createRunLink } from '../share/run-persistence.js';
import { EditCostBars } from './edit-cost-bars.js';
import { searchControllerFor, type CounterexampleSearchState } from './search-controller.js';
import { useCurrentCounterexampleStep, useCounterexampleSearch } from './use-search.js';
import { loadLesson } from '../lesson/lazy.js';
import './search-panel.css';

/** Searches for a run in which the edited lines violate safety, and shows the result. */
export function CounterexampleSearchPanel({ onSearch }: { readonly onSearch: () => void }) {
  const words = useCatalogWords(counterexampleSearchWords);
  const { raftarium } = useApp();
  const controller = searchControllerFor(raftarium);
  const search = useCounterexampleSearch();
  const isSearching = search?.state === 'searching';
  const section = useRef<HTMLElement>(null);
  useEffect(() => scrollEditToTop(section.current, false), []);

  function startSearch({ currentTarget }: MouseEvent): void {
    // With an invalid field, the search would use a different line from the one that the user sees.
    const invalidField = currentTarget
      .closest('.code')
      ?.querySelector('textarea[aria-invalid="true"]');
    if (invalidField instanceof HTMLElement) return invalidField.focus();
    const { edits, capabilities } = raftarium.playhead().moment.world;
    controller.start({ edits, capabilities, nodes: DEFAULT_CLUSTER_SIZES });
    flushSync(onSearch);
    scrollEditToTop(section.current, true);
  }

  const openQuestions = async () =>
    (await loadLesson()).openLessonByName(raftarium, 'edit-figure-2');

  return (
    <section className="survival" aria-label={words.title} translate="yes" ref={section}>
      <header>
        <h4>{words.title}</h4>
        <button
          type="button"
          className={search === null ? 'primary' : undefined}
          onClick={isSearching ? () => controller.stop() : startSearch}
        >
          {isSearching ? words.stop : search === null ? words.find : words.again}
        </button>
      </header>
      <div role="status">
        {search === null ? <p className="note">{words.what}</p> : <SearchResult search={search} />}
      </div>
      {search?.broken != null && <CounterexampleSteps counterexample={search.broken} />}
      {isSearching && <SearchProgress search={search} />}
      {search?.costs != null && <EditCostBars costs={search.costs} />}
      <details>
        <summary>{words.whatIsStep}</summary>
        <p className="note">{words.step}</p>
      </details>
      <QuestionLink />
      <button type="button" onClick={() => void openQuestions()}>
        {words.questions}
      </button>
    </section>
  );
}

/**
 * Scrolls the panel, never the page, so that the edited line is at its top. In a low panel, the result goes there
 * instead.
 */
function scrollEditToTop(section: HTMLElement | null, hasResult: boolean): void {
  const panel = section?.closest('.panel');
  if (section === null || panel == null) return;
  const first =
    hasResult && panel.clientHeight < LOW_PANEL_PX ? section : (section.closest('li') ?? section);
  panel.scrollTop += first.getBoundingClientRect().top - panel.getBoundingClientRect().top;
}

/** The height of an edited line with a counterexample of two steps. */
const LOW_PANEL_PX = 320;

function SearchResult({
  search: { broken, searched, state },
}: {
  readonly search: CounterexampleSearchState;
}) {
  const words = useCatalogWords(counterexampleSearchWords);
  if (broken !== null) {
    return (
      <p className="survival-answer">
        <X className="no" aria-hidden="true" />
        {words.broken(broken.violation, broken.steps.length)}
      </p>
    );
  }
  if (state === 'searching') return <p className="note">{words.searching}</p>;
  const { steps, nodes, randomRuns } = searched;
  return (
    <p className="survival-answer">
      <CircleDashed aria-hidden="true" />
      {state === 'stopped'
        ? words.stopped
        : words.noneFound(steps, nodes[0] ?? 0, randomRuns.toLocaleString('en'))}
    </p>
  );
}

const RUN_LENGTHS = Array.from({ length: MAX_EXHAUSTIVE_STEPS }, (_, i) => i + 1);

function SearchProgress({
  search: { broken, searched },
}: {
  readonly search: CounterexampleSearchState;
}) {
  const words = useCatalogWords(counterexampleSearchWords);
  const { steps, nodes, randomRuns } = searched;
  if (broken !== null) return <p className="note">{words.shorter}</p>;
  return (
    <>
      <ol className="lengths" aria-hidden="true">
        {RUN_LENGTHS.map((length) => (
          <li key={length} className={length <= steps ? 'done' : undefined}>
            {length}
          </li>
        ))}
      </ol>
      {steps > 0 && (
        <p className="note">
          {words.progress(steps, nodes[0] ?? 0, randomRuns.toLocaleString('en'))}
        </p>
      )}
    </>
  );
}

/** Steps in which an edited line changes the outcome are marked. */
function CounterexampleSteps({ counterexample }: { readonly counterexample: Counterexample }) {
  const words = useCatalogWords(counterexampleSearchWords);
  const { raftarium } = useApp();
  const current = useCurrentCounterexampleStep();
  return (
    <ol className="steps">
      {counterexample.steps.map((step, i) => {
        const [title, ...details] = formatSearchStep(step, words);
        const isWrong = step.lines.length > 0;
        return (
          <li key={step.from} className={isWrong ? 'wrong' : undefined}>
            <button
              type="button"
              aria-current={step === current ? 'step' : undefined}
              onClick={() => searchControllerFor(raftarium).showStep(i)}
            >
              <b>{title}</b>
              {['', ...details].join(words.space)}
              <small>{formatSearchStepResults(step, words).join(words.space)}</small>
            </button>
          </li>
        );
      })}
    </ol>
  );
}

/** A link for students: it opens with the edited lines and no search result. */
function QuestionLink() {
  const words = useCatalogWords(counterexampleSearchWords);
  const { raftarium } = useApp();
  const edits = useAppState((state) => state.moment.world.edits);
  const [isOpen, setOpen] = useState(false);
  const [link, setLink] = useState('');
  const [copied, setCopied] = useState('');
  const updateLink = useCallback(() => {
    const { world } = raftarium.playhead().moment;
    const { servers, capabilities } = world;
    const run = new Run({
      seed: 1,
      nodes: servers.length,
      capabilities,
      edits,
      ...initialMembersOf(world),
    }).toData();
    return createRunLink({ run, view: RUN_FILE_DEFAULTS.view }).then((newLink) => {
      setLink(newLink ?? '');
      return newLink;
    });
  }, [edits, raftarium]);
  useEffect(() => {
    if (isOpen) void updateLink();
  }, [isOpen, updateLink]);
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{words.ask}</summary>
      <p className="note">{words.askNote}</p>
      <CopyableTextField
        label={words.link}
        value={link}
        getLatest={updateLink}
        onCopied={setCopied}
      >
        {words.copy}
      </CopyableTextField>
      <p role="status">{copied !== '' && copied === link && words.copied}</p>
    </details>
  );
}
