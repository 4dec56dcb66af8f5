import { CircleDashed, X } from 'lucide-react';
import { useCallback, useEffect, useRef, useState, type MouseEvent } from 'react';
import { flushSync } from 'react-dom';
import { usual } from '../../../core/history/run-schema.js';
import { Run } from '../../../core/history/run.js';
import { resultSentences, stepSentences, survivalWords } from '../../../i18n/catalogs/survival.js';
import type { Played } from '../../../teaching/model-check/confirm-in-simulation.js';
import { MOST_STEPS, USUAL_NODES } from '../../../teaching/model-check/find-counterexample.js';
import { firstMembersOf } from '../../../core/simulation/first-members.js';
import { useApp, useSlice, useWordsOf } from '../../ui/app-context.js';
import { CopyField } from '../../ui/copy-field.js';
import { linkTo } from '../share/restore.js';
import { CostBars } from './cost-bars.js';
import { surveyorOf, type Survey } from './search-controller.js';
import { useStep, useSurvey } from './use-survey.js';
import { loadLesson } from '../lesson/lazy.js';
import './survival.css';

/** Searches for a run in which the edited lines violate safety, and shows the result. */
export function SurvivalPanel({ onAsk }: { readonly onAsk: () => void }) {
  const words = useWordsOf(survivalWords);
  const { raftarium } = useApp();
  const surveyor = surveyorOf(raftarium);
  const survey = useSurvey();
  const isSearching = survey?.state === 'searching';
  const section = useRef<HTMLElement>(null);
  useEffect(() => makeRoom(section.current, false), []);

  function ask({ currentTarget }: MouseEvent): void {
    // With an invalid field, the search would use a different line from the one that the user sees.
    const unread = currentTarget.closest('.code')?.querySelector('textarea[aria-invalid="true"]');
    if (unread instanceof HTMLElement) return unread.focus();
    const { edits, capabilities } = raftarium.playhead().moment.world;
    surveyor.ask({ edits, capabilities, nodes: USUAL_NODES });
    flushSync(onAsk);
    makeRoom(section.current, true);
  }

  const takeQuestions = async () => (await loadLesson()).takeNamed(raftarium, 'edit-figure-2');

  return (
    <section className="survival" aria-label={words.title} translate="yes" ref={section}>
      <header>
        <h4>{words.title}</h4>
        <button
          type="button"
          className={survey === null ? 'primary' : undefined}
          onClick={isSearching ? () => surveyor.stop() : ask}
        >
          {isSearching ? words.stop : survey === null ? words.find : words.again}
        </button>
      </header>
      <div role="status">
        {survey === null ? <p className="note">{words.what}</p> : <Answer survey={survey} />}
      </div>
      {survey?.broken != null && <Steps broken={survey.broken} />}
      {isSearching && <Progress survey={survey} />}
      {survey?.costs != null && <CostBars costs={survey.costs} />}
      <details>
        <summary>{words.whatIsStep}</summary>
        <p className="note">{words.step}</p>
      </details>
      <QuestionLink />
      <button type="button" onClick={() => void takeQuestions()}>
        {words.questions}
      </button>
    </section>
  );
}

/**
 * Scrolls the panel, never the page, so that the edited line is at its top. In a low panel, the result goes there
 * instead.
 */
function makeRoom(section: HTMLElement | null, isAsked: boolean): void {
  const panel = section?.closest('.panel');
  if (section === null || panel == null) return;
  const first = isAsked && panel.clientHeight < LOW ? section : (section.closest('li') ?? section);
  panel.scrollTop += first.getBoundingClientRect().top - panel.getBoundingClientRect().top;
}

/** The height of an edited line with a counterexample of two steps. */
const LOW = 320;

function Answer({ survey: { broken, searched, state } }: { readonly survey: Survey }) {
  const words = useWordsOf(survivalWords);
  if (broken !== null) {
    return (
      <p className="survival-answer">
        <X className="no" aria-hidden="true" />
        {words.broken(broken.harm, broken.steps.length)}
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
        : words.held(steps, nodes[0] ?? 0, randomRuns.toLocaleString('en'))}
    </p>
  );
}

const LENGTHS = Array.from({ length: MOST_STEPS }, (_, i) => i + 1);

function Progress({ survey: { broken, searched } }: { readonly survey: Survey }) {
  const words = useWordsOf(survivalWords);
  const { steps, nodes, randomRuns } = searched;
  if (broken !== null) return <p className="note">{words.shorter}</p>;
  return (
    <>
      <ol className="lengths" aria-hidden="true">
        {LENGTHS.map((length) => (
          <li key={length} className={length <= steps ? 'done' : undefined}>
            {length}
          </li>
        ))}
      </ol>
      {steps > 0 && (
        <p className="note">{words.so(steps, nodes[0] ?? 0, randomRuns.toLocaleString('en'))}</p>
      )}
    </>
  );
}

/** Steps in which an edited line changes the outcome are marked. */
function Steps({ broken }: { readonly broken: Played }) {
  const words = useWordsOf(survivalWords);
  const { raftarium } = useApp();
  const current = useStep();
  return (
    <ol className="steps">
      {broken.steps.map((step, i) => {
        const [title, ...details] = stepSentences(step, words);
        const isWrong = step.lines.length > 0;
        return (
          <li key={step.from} className={isWrong ? 'wrong' : undefined}>
            <button
              type="button"
              aria-current={step === current ? 'step' : undefined}
              onClick={() => surveyorOf(raftarium).goTo(i)}
            >
              <b>{title}</b>
              {['', ...details].join(words.space)}
              <small>{resultSentences(step, words).join(words.space)}</small>
            </button>
          </li>
        );
      })}
    </ol>
  );
}

/** A link for students: it opens with the edited lines and no search result. */
function QuestionLink() {
  const words = useWordsOf(survivalWords);
  const { raftarium } = useApp();
  const edits = useSlice((state) => state.moment.world.edits);
  const [isOpen, setOpen] = useState(false);
  const [link, setLink] = useState('');
  const [copied, setCopied] = useState('');
  const make = useCallback(() => {
    const { world } = raftarium.playhead().moment;
    const { servers, capabilities } = world;
    const run = new Run({
      seed: 1,
      nodes: servers.length,
      capabilities,
      edits,
      ...firstMembersOf(world),
    }).data();
    return linkTo({ run, view: usual.view }).then((made) => {
      setLink(made ?? '');
      return made;
    });
  }, [edits, raftarium]);
  useEffect(() => {
    if (isOpen) void make();
  }, [isOpen, make]);
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{words.ask}</summary>
      <p className="note">{words.askNote}</p>
      <CopyField label={words.link} value={link} fresh={make} onCopied={setCopied}>
        {words.copy}
      </CopyField>
      <p role="status">{copied !== '' && copied === link && words.copied}</p>
    </details>
  );
}
