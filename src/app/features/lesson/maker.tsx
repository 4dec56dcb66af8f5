import { BookmarkPlus, Plus, Trash2 } from 'lucide-react';
import { nameDeed } from '../../../i18n/deeds.js';
import { lessonWords } from '../../../i18n/catalogs/lesson.js';
import { problemWords } from '../../../i18n/catalogs/problems.js';
import { wordingIn } from '../../../i18n/wording.js';
import { LETTERS } from '../../../teaching/scenarios/document.js';
import { faultsOf } from '../../../teaching/scenarios/validate-lesson.js';
import type { Answer, Step, Wording } from '../../../teaching/scenarios/steps.js';
import { useApp, useSlice, useWordsOf } from '../../ui/app-context.js';
import { formatMs } from '../../ui/terms.js';
import {
  addStep,
  draftOf,
  firstSteps,
  hereIn,
  putSteps,
  reword,
  stepsOf,
  tell,
  withMark,
} from './making.js';
import { placeOf } from './places.js';
import { takeStep } from './lesson-runner.js';

/**
 * Turns a run into a scenario, with a title and bookmarks, or into a lesson, with steps. The result is shared like
 * any run.
 */
export function MakeSheet() {
  const { raftarium } = useApp();
  const words = useWordsOf(lessonWords).make;
  const subject = useSlice((state) => state.subject);
  const draft = draftOf(subject);
  const steps = stepsOf(draft);
  const marks = Object.entries(draft.marks ?? {});
  const now = () => raftarium.playhead().moment.world.time;
  return (
    <div className="maker">
      <p className="note">{words.intro}</p>
      <Text
        label={words.title}
        value={draft.title}
        onText={(title) => tell(raftarium, { title: title ?? null })}
      />
      <Text
        label={words.watch}
        value={draft.watch}
        onText={(watch) => tell(raftarium, { watch: watch ?? null })}
      />
      <p className="row">
        <button
          type="button"
          disabled={marks.length === LETTERS.length}
          onClick={() => tell(raftarium, { marks: withMark(draft.marks, now()) })}
        >
          <BookmarkPlus size={16} aria-hidden="true" /> {words.mark}
        </button>
        {marks.map(([letter, time]) => (
          <button
            key={letter}
            type="button"
            title={words.unmark}
            onClick={() =>
              tell(raftarium, {
                marks: Object.fromEntries(marks.filter(([one]) => one !== letter)),
              })
            }
          >
            ({letter}) {formatMs(time)} ms <Trash2 size={14} aria-label={words.unmark} />
          </button>
        ))}
      </p>
      <ol>
        {steps.map((_, i) => (
          // Steps have no identity besides their position.
          // oxlint-disable-next-line react/no-array-index-key
          <li key={i}>
            <StepFields at={i} />
          </li>
        ))}
      </ol>
      <p className="row">
        {steps.length === 0 ? (
          <button
            type="button"
            onClick={() =>
              putSteps(
                raftarium,
                firstSteps(raftarium, (command) => nameDeed(words.deeds, command)),
              )
            }
          >
            <Plus size={16} aria-hidden="true" /> {words.begin}
          </button>
        ) : (
          <>
            <button type="button" onClick={() => addStep(raftarium, draft)}>
              <Plus size={16} aria-hidden="true" /> {words.add}
            </button>
            <button type="button" className="primary" onClick={() => takeStep(raftarium, draft, 0)}>
              {words.take}
            </button>
          </>
        )}
        <button type="button" onClick={() => raftarium.unfold('share')}>
          {words.share}
        </button>
      </p>
    </div>
  );
}

/** The time at which a step ends, in ms; null if it waits for something else. */
const endOf = ({ until }: Step) => (until !== undefined && 'at' in until ? until.at : null);

const NO_ANSWER: Answer = { say: '', right: false, reply: '' };

/** The fields of a step: its text, its question, the action that it waits for, and any problems with it. */
function StepFields({ at }: { readonly at: number }) {
  const { raftarium } = useApp();
  const words = useWordsOf(lessonWords).make;
  const problems = useWordsOf(problemWords);
  const lesson = useSlice((state) => state.subject?.lesson);
  const steps = lesson?.parts[lesson.part]?.steps ?? [];
  const step = steps[at];
  const before = lesson?.parts
    .slice(0, lesson.part)
    .reduce((sum, one) => sum + one.steps.length, 0);
  const place = lesson && placeOf(lesson, (before ?? 0) + at);
  if (step === undefined || place == null) return null;
  const change = (changes: { readonly [Key in keyof Step]: Step[Key] | undefined }) => {
    const changed = Object.entries({ ...step, ...changes }).filter(([, one]) => one !== undefined);
    putSteps(raftarium, steps.with(at, Object.fromEntries(changed)));
  };
  const { answers = [] } = step;
  const put = (i: number, changes: Partial<Answer>) => {
    const answer = { ...(answers[i] ?? NO_ANSWER), ...changes };
    const isEmpty = answer.say === '' && answer.reply === '';
    const all = isEmpty ? answers.toSpliced(i, 1) : answers.toSpliced(i, 1, answer);
    change({ answers: all.length === 0 ? undefined : all });
  };
  const faults = faultsOf(step, place.stretch, lesson?.test);
  return (
    <fieldset>
      <legend>{words.step(at + 1, formatMs(endOf(step) ?? place.stretch.at))}</legend>
      <Text label={words.say} value={step.say} onText={(say) => change({ say })} />
      <Text label={words.ask} value={step.ask} onText={(ask) => change({ ask })} />
      {[...answers, NO_ANSWER].slice(0, 4).map((answer, i) => (
        // Answers have no identity besides their position.
        // oxlint-disable-next-line react/no-array-index-key
        <div className="answer" key={i}>
          <input
            type="radio"
            aria-label={words.right}
            title={words.right}
            disabled={answer === NO_ANSWER}
            checked={answer.right}
            onChange={() =>
              change({ answers: answers.map((one, j) => ({ ...one, right: i === j })) })
            }
          />
          <Text
            label={words.answer(i + 1)}
            value={answer.say}
            onText={(say = '') => put(i, { say })}
          />
          <Text
            label={words.reply}
            value={answer.reply}
            onText={(reply = '') => put(i, { reply })}
          />
        </div>
      ))}
      <Text label={words.do} value={step.do} onText={(deed) => change({ do: deed })} />
      <p className="row">
        <button
          type="button"
          title={words.untilNote}
          onClick={() => change({ until: { at: hereIn(raftarium) } })}
        >
          {words.until}
        </button>
        <button type="button" onClick={() => putSteps(raftarium, steps.toSpliced(at, 1))}>
          <Trash2 size={16} aria-hidden="true" /> {words.remove}
        </button>
      </p>
      <Text label={words.seen} value={step.seen} onText={(seen) => change({ seen })} />
      {faults.length > 0 && (
        <ul className="faults">
          {faults.map((fault) => (
            <li key={fault}>{problems.faults[fault]}</li>
          ))}
        </ul>
      )}
    </fieldset>
  );
}

/** Edits the text in the page's current language. */
function Text({
  label,
  value,
  onText,
}: {
  readonly label: string;
  readonly value: Wording | null | undefined;
  readonly onText: (wording: Wording | undefined) => void;
}) {
  const language = useSlice((state) => state.preferences.language);
  return (
    <label>
      <span>{label}</span>
      <input
        value={value == null ? '' : wordingIn(value, language)}
        maxLength={300}
        onChange={({ target }) => onText(reword(value ?? undefined, language, target.value))}
      />
    </label>
  );
}
