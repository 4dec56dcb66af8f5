import { useEffect, useState } from 'react';
import type { Subject } from '../../../teaching/scenarios/document.js';
import { lessons, tests } from '../../../teaching/scenarios/lessons.js';
import { questionsIn } from '../../../teaching/scenarios/questions.js';
import type { Wording } from '../../../teaching/scenarios/steps.js';
import { toLink } from '../../../formats/link.js';
import { documentOf } from '../../store/run-document.js';
import { sumOf, toLine, type Result, type ToldAnswer } from '../../../formats/lesson-result.js';
import { useApp, useSlice } from '../../ui/app-context.js';
import { CopyField } from '../../ui/copy-field.js';
import { answeredIn, isSaved, nameOf, progressIn } from './progress.js';
import { useLessonWords } from './words.js';

/** Limits for the text of a question or an answer in a result line. */
const LONGEST = 100;
const LONGEST_WRITTEN = 500;

/**
 * The submitted part of a lesson or test: the first answer to each question, and the correct one. Texts are only
 * included for custom lessons, which the teacher's page may not have.
 */
export function resultOf(
  subject: Subject,
  say: (wording: Wording) => string,
): Omit<Result, 'who' | 'word' | 'run' | 'at'> {
  const { began, wrote = {}, restarts } = progressIn(subject);
  const first: (number | null)[] = [];
  const right: (number | null)[] = [];
  const told: (ToldAnswer | null)[] = [];
  const short = (wording: Wording) => say(wording).slice(0, LONGEST);
  for (const { id, said = null, ask, answers } of answeredIn(subject)) {
    first[id] = said;
    // If several answers are marked as correct, each of them counts.
    const correct = answers.filter((one) => one.right).map((one) => one.id);
    right[id] = correct.find((one) => one === said) ?? correct[0] ?? null;
    told[id] = [short(ask), short(answers.find((one) => one.id === said)?.say ?? '')];
  }
  const about = nameOf(subject);
  const isKnown = Object.hasOwn({ ...lessons, ...tests }, about);
  return {
    about,
    // Questions that no longer exist leave a gap.
    first: Array.from(first, (one) => one ?? null),
    right: Array.from(right, (one) => one ?? null),
    minutes: Math.ceil((Date.now() - began) / 60_000),
    ...(restarts !== undefined && { restarts }),
    ...(!isKnown && {
      version: versionOf(subject),
      told: Array.from(told, (one) => one ?? null),
      title: short(subject.title ?? about),
      wrote: (subject.lesson?.parts ?? [])
        .flatMap(({ steps }) => steps)
        .flatMap(({ points, ask = '' }, step) =>
          points === undefined
            ? []
            : [[short(ask), wrote[step]?.slice(0, LONGEST_WRITTEN) ?? ''] as const],
        ),
    }),
  };
}

/** The author's name for the version or, without one, a code that changes with the questions. */
const versionOf = ({ version, lesson }: Subject): string =>
  version ?? sumOf(JSON.stringify(lesson === undefined ? [] : questionsIn(lesson))).slice(0, 4);

/** Turns a result, the student's name and the teacher's code into a line for the teacher. */
export function HandIn({ result }: { readonly result: Omit<Result, 'who' | 'word'> }) {
  const words = useLessonWords().handIn;
  const [who, setWho] = useState('');
  const [word, setWord] = useState('');
  const [copied, setCopied] = useState('');
  const [at] = useState(() => Math.floor(Date.now() / 1000));
  const line =
    who.trim() === '' ? '' : toLine({ ...result, at, who: who.trim(), word: word.trim() });
  return (
    <>
      {result.restarts !== undefined && <p>{words.restarted(result.restarts)}</p>}
      {/* Only a teacher's own lesson or challenge has a version. Its results are meant to be submitted. */}
      <details className="hand-in" open={result.version !== undefined}>
        <summary>{words.title}</summary>
        <label>
          {words.who}{' '}
          <input
            autoComplete="name"
            value={who}
            maxLength={60}
            onChange={(e) => setWho(e.target.value)}
          />
        </label>
        <label>
          {words.word}{' '}
          <input value={word} maxLength={60} onChange={(e) => setWord(e.target.value)} />
        </label>
        {line !== '' && (
          <CopyField
            label={words.line}
            value={line}
            fresh={() => Promise.resolve(line)}
            onCopied={setCopied}
          >
            {words.copy}
          </CopyField>
        )}
        <p className="note" role="status">
          {line === '' ? words.first : line === copied ? words.copied : words.note}
        </p>
      </details>
    </>
  );
}

/** Warns that a reload would erase the answers. A lecturer has none to lose. */
export function Unsaved() {
  const { unsaved } = useLessonWords();
  const presenting = useSlice((state) => state.presenting);
  return isSaved() || presenting ? null : <p className="note">{unsaved}</p>;
}

/** A solved challenge is submitted as a run. The teacher's page replays it and checks the goal. */
export function HandInRun({ about, steps }: { readonly about: string; readonly steps: number }) {
  const { raftarium } = useApp();
  const { handIn: words, tooEasy } = useLessonWords();
  const version = useSlice(({ subject }) => subject?.version);
  const [run, setRun] = useState<string | null>();
  useEffect(() => {
    // Once when the goal is reached, even if the run plays on, and again wherever it pauses.
    const make = () => void toLink(documentOf(raftarium)).then(setRun);
    make();
    return raftarium.store.subscribe(({ playing, moment }, before) => {
      if (!playing && (before.playing || moment !== before.moment)) make();
    });
  }, [raftarium]);
  if (run === undefined) return null;
  if (run === null) return <p className="note">{words.tooLong}</p>;
  const result = { about, first: [], right: [], minutes: 0, run };
  return (
    <>
      {steps === 0 && <p className="note">{tooEasy}</p>}
      <HandIn result={version === undefined ? result : { ...result, version }} />
    </>
  );
}
