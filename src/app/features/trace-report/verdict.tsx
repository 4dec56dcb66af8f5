import { Suspense, type ReactNode } from 'react';
import type { Where } from '../../../i18n/en/judge.js';
import { citedSentence, judgeWords } from '../../../i18n/catalogs/judge.js';
import { recordedWords } from '../../../i18n/catalogs/recorded.js';
import { wordingIn } from '../../../i18n/wording.js';
import { WEIGHTS, type Finding, type Weight } from '../../../external/judge/finding.js';
import { kindsIn } from '../../../external/judge/judge.js';
import type { RecordedRun } from '../../../external/trace-replay/recorded-run.js';
import type { Place, Step } from '../../../external/traces/trace.js';
import { goToCluster, goToStep } from '../../store/traces.js';
import { useApp, useSlice, useWordsOf } from '../../ui/app-context.js';
import { playRight } from './play-right.js';
import { usePlaces, useRecorded } from './use-recorded.js';
import { Likeness } from './likeness.js';
import './recorded.css';

/**
 * The judge's report: the first wrong step, its consequences, all other wrong steps, and everything that could not be
 * checked.
 */
export function RecordedVerdict() {
  const run = useRecorded();
  return run === null ? null : <Verdict run={run} />;
}

interface Of {
  readonly run: RecordedRun;
}

function Verdict({ run }: Of) {
  const words = useWordsOf(judgeWords);
  const { gravest, report } = run;
  const { verdict, trace } = report;
  const placed = usePlaces(run);
  const [unread] = trace.unread;
  const isUnjudged = verdict.gaps.some(({ of }) => of === 'everything');
  return (
    <section className="judged">
      <Introduction />
      <Clusters run={run} />
      {gravest !== null && <First run={run} finding={gravest} />}
      {gravest === null && (
        <p>{isUnjudged ? words.unjudged(trace.lines) : words.nothing(trace.lines)}</p>
      )}
      <Harms run={run} />
      {WEIGHTS.map((weight) => (
        <Others key={weight} run={run} weight={weight} />
      ))}
      {unread !== undefined && (
        <p className="note">{words.unread(trace.unread.length, placed(unread))}</p>
      )}
      <Gaps run={run} />
      <Names run={run} />
    </section>
  );
}

/** The description of a recording that comes with the page. */
function Introduction() {
  const { title } = useWordsOf(recordedWords).verdict;
  const watch = useSlice(({ subject, preferences }) =>
    subject?.watch == null ? null : wordingIn(subject.watch, preferences.language),
  );
  if (watch === null) return null;
  return (
    <>
      <p>{watch}</p>
      <h3>{title}</h3>
    </>
  );
}

/** A test program can create several clusters in turn. This selects one of them. */
function Clusters({ run }: Of) {
  const words = useWordsOf(recordedWords).verdict;
  const { raftarium } = useApp();
  const { recordings } = run.report.trace;
  if (recordings.length < 2) return null;
  return (
    <label>
      {words.cluster}{' '}
      <select
        value={recordings.indexOf(run.recording)}
        onChange={({ target }) => void goToCluster(raftarium, run, Number(target.value))}
      >
        {recordings.map(({ steps }, i) => (
          <option key={steps[0]?.place.line} value={i}>
            {words.clusterFrom(i + 1, steps[0]?.place.line ?? 0)}
          </option>
        ))}
      </select>
    </label>
  );
}

/** The first of the most serious findings, and the bug from the lab that resembles it. */
function First({ run, finding }: Of & { readonly finding: Finding }) {
  const words = useWordsOf(recordedWords).verdict;
  const { raftarium } = useApp();
  const { mistakes } = run.report.verdict;
  return (
    <>
      <h3>{words.first[finding.weight]}</h3>
      <Found run={run} finding={finding} />
      <button
        type="button"
        className="primary"
        onClick={() => playRight(raftarium, run, finding.step, words.right)}
      >
        {words.right}
      </button>
      <Suspense>{mistakes.length > 0 && <Likeness mistakes={mistakes} />}</Suspense>
    </>
  );
}

/** The safety properties that were violated as a result. */
function Harms({ run }: Of) {
  const words = useWordsOf(judgeWords);
  const placed = usePlaces(run);
  const where: Where = ({ place }) => placed(place);
  const { harms } = run.report.verdict;
  if (harms.length === 0) return null;
  return (
    <>
      <h3>{words.whatCameOfIt}</h3>
      <ul>
        {harms.map((harm) => (
          <li key={`${harm.promise} ${harm.step.place.line}`}>
            <Go run={run} step={harm.step}>
              {words.harm(harm, where)}
            </Go>
          </li>
        ))}
      </ul>
    </>
  );
}

const NAMED = 12;

/** The other findings of one severity, collapsed, since the first one usually causes them. */
function Others({ run, weight }: Of & { readonly weight: Weight }) {
  const words = useWordsOf(judgeWords);
  const { again } = useWordsOf(recordedWords).verdict;
  const { gravest, report } = run;
  const { verdict } = report;
  const kinds = kindsIn(verdict.findings, weight);
  const steps = verdict.findings.filter((one) => one.weight === weight && one !== gravest).length;
  if (steps === 0) return null;
  return (
    <details>
      <summary>
        {words.heading[weight]} {steps}
      </summary>
      <ul>
        {kinds.map(([first, ...more]) => (
          <li key={first.what.kind}>
            {first !== gravest && <Found run={run} finding={first} />}
            {more.length > 0 && <p className="note">{again}</p>}
            {more.slice(0, NAMED).map((one) => (
              <Found key={placeKey(one.step.place)} run={run} finding={one} short />
            ))}
            {more.length > NAMED && <span> +{more.length - NAMED}</span>}
          </li>
        ))}
      </ul>
    </details>
  );
}

const placeKey = ({ file, line }: Place) => `${file} ${line}`;

/** A wrong step as a sentence, or only its location. */
function Found({
  run,
  finding,
  short = false,
}: Of & { readonly finding: Finding; readonly short?: boolean }) {
  const language = useSlice((state) => state.preferences.language);
  const placed = usePlaces(run);
  const where: Where = ({ place }) => placed(place);
  return (
    <Go run={run} step={finding.step}>
      {!short && citedSentence(finding, language, where)}
    </Go>
  );
}

/** Jumps to a step. */
function Go({ run, step, children }: Of & { readonly step: Step; readonly children: ReactNode }) {
  const { raftarium } = useApp();
  const event = run.eventOf(step);
  const isHere = useSlice(({ branch, moment }) => branch.id === 0 && moment.world.events === event);
  return (
    <button
      type="button"
      className="go"
      aria-current={isHere ? 'step' : undefined}
      onClick={() => void goToStep(raftarium, run, step)}
    >
      {children} <small>{usePlaces(run)(step.place)}</small>
    </button>
  );
}

function Gaps({ run }: Of) {
  const words = useWordsOf(judgeWords);
  const { gaps } = useWordsOf(recordedWords).verdict;
  const missing = run.report.verdict.gaps;
  if (missing.length === 0) return null;
  return (
    <details>
      <summary>{gaps}</summary>
      <ul>
        {missing.map(({ of, record }) => (
          <li key={of}>{words.gap(of, record, run.report.trace.sources)}</li>
        ))}
      </ul>
    </details>
  );
}

/** Lists the servers whose names on the page differ from those in the file. */
function Names({ run }: Of) {
  const { called } = useWordsOf(recordedWords).verdict;
  const names = [...run.report.names].map(([name, short]) => called(short, name));
  return names.length > 0 && <p className="note">{names.join(' ')}</p>;
}
