import { Check, Download, X } from 'lucide-react';
import { use, useEffect, useState } from 'react';
import { firstText } from '../../../teaching/scenarios/steps.js';
import { toLink } from '../../../formats/link.js';
import { scoreOf, solutionOf } from '../../../formats/lesson-result.js';
import { documentOf } from '../../store/run-document.js';
import type { Raftarium } from '../../store/store.js';
import { submittedIn, type Submitted } from '../../../formats/parse-results.js';
import { useApp, useSlice } from '../../ui/app-context.js';
import {
  groupedBy,
  latestIn,
  otherTasksIn,
  subjectOf,
  toldIn,
  twinOf,
  type Checked,
  type Latest,
  type Original,
  type Told,
} from './checking.js';
import { csvOf, type Cell } from './csv.js';
import { courseOf, testsOf } from './syllabus.js';
import { useLessonWords, useWording } from './words.js';

/** The result lines found in the teacher's pasted text. */
interface Found {
  readonly checked: readonly Checked[];
  readonly damaged: readonly Submitted[];
  readonly original: Original | null;
}

/** Reads the open challenge as if it had been submitted, so that it can be compared with those that were. */
async function originalIn(raftarium: Raftarium): Promise<Original | null> {
  const { challenge, title, version } = raftarium.store.getState().subject ?? {};
  if (challenge === undefined) return null;
  const about = firstText(title ?? '');
  const { task } = (await solutionOf({ about, run: await toLink(documentOf(raftarium)) })) ?? {};
  return task == null ? null : { about, task, ...(version !== undefined && { version }) };
}

async function checkedIn(text: string, raftarium: Raftarium): Promise<Found> {
  const lines = submittedIn(text);
  const readable = lines.flatMap((line) =>
    line.result === null ? [] : [{ ...line, result: line.result }],
  );
  const checked = await Promise.all(
    readable.map(async (line) => ({ ...line, solution: await solutionOf(line.result) })),
  );
  const damaged = lines.filter(({ result }) => result === null);
  return { checked, damaged, original: checked.length === 0 ? null : await originalIn(raftarium) };
}

/** For teachers: the most frequent wrong answers of a class, and all results as a table. No data leaves the page. */
export function CheckResults() {
  const words = useLessonWords().check;
  const { raftarium } = useApp();
  const [text, setText] = useState('');
  const [found, setFound] = useState<Found>({ checked: [], damaged: [], original: null });
  const { checked, damaged } = found;
  useEffect(() => {
    let isNew = true;
    void checkedIn(text, raftarium).then((now) => isNew && setFound(now));
    return () => {
      isNew = false;
    };
  }, [text, raftarium]);

  return (
    <details className="check-results">
      <summary>{words.title}</summary>
      <textarea
        rows={4}
        value={text}
        aria-label={words.lines}
        placeholder={words.lines}
        onChange={(event) => setText(event.target.value)}
      />
      <div role="status">
        {damaged.map(({ line, at, who }) => (
          <p key={line}>{words.damaged(at, who, line.slice(0, 12))}</p>
        ))}
      </div>
      {text.trim() !== '' && checked.length + damaged.length === 0 && <p>{words.none}</p>}
      {checked.length > 0 && <Results found={found} />}
    </details>
  );
}

/** A student's latest result, ready to be shown. */
interface Row extends Latest {
  readonly title: string;
  readonly told: readonly Told[];
  readonly note: string | null;
}

function useRows({ checked, original }: Found): readonly Row[] {
  const words = useLessonWords().check;
  const say = useWording();
  // Results in the first format contain no texts, so a custom lesson that is open on the page supplies them.
  const open = useSlice(({ subject }) => subject);
  const all = [...use(courseOf()), ...use(testsOf()), ...(open === null ? [] : [open])];
  const others = otherTasksIn(checked, original);
  return latestIn(checked).map((latest) => {
    const { result, solution, line, attempts, earliest } = latest;
    const { about, run, version, restarts } = result;
    const subject = subjectOf(result, all);
    const title = say(subject?.title ?? result.title ?? about);
    const twin = twinOf(latest, checked);
    const other = others.get(line);
    const first = scoreOf(earliest);
    const notes = [
      restarts !== undefined && words.restarted(restarts),
      run === null && attempts > 1 && words.earliest(first.right, first.questions),
      run !== null && solution?.steps == null && words.notDone,
      twin !== null && words.copied(twin),
      other !== undefined && words[other],
    ].filter((note) => note !== false);
    return {
      ...latest,
      title: version === undefined ? title : words.version(title, version),
      told: toldIn(result, subject, say, words),
      note: notes.length === 0 ? null : notes.join(', '),
    };
  });
}

function Results({ found }: { readonly found: Found }) {
  const words = useLessonWords().check;
  const rows = useRows(found);
  // Most classes have no code word.
  const hasWord = rows.some(({ result }) => result.word !== '');
  function save(): void {
    const csv = csvOf(tableOf(rows, words.saved));
    const anchor = document.createElement('a');
    anchor.href = URL.createObjectURL(new Blob([csv], { type: 'text/csv' }));
    anchor.download = 'raftarium.csv';
    anchor.click();
    URL.revokeObjectURL(anchor.href);
  }
  return (
    <>
      <Mistaken rows={rows} />
      <div className="wide">
        <table>
          <thead>
            <tr>
              {words.columns.map(
                (column, i) =>
                  (hasWord || i !== 1) && (
                    <th key={column} scope="col">
                      {column}
                    </th>
                  ),
              )}
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => (
              <Student key={row.line} row={row} hasWord={hasWord} />
            ))}
          </tbody>
        </table>
      </div>
      <button type="button" onClick={save}>
        <Download size={16} /> {words.save}
      </button>
    </>
  );
}

/** A student's result, with the answers below it. */
function Student({ row, hasWord }: { readonly row: Row; readonly hasWord: boolean }) {
  const words = useLessonWords();
  const language = useSlice((state) => state.preferences.language);
  const { result, solution, title, told, note, attempts } = row;
  const { who, word, at, run, minutes } = result;
  const { right, questions } = scoreOf(result);
  const steps = solution?.steps ?? null;
  const done = [
    run === null ? `${right}/${questions}` : steps === null ? null : words.check.steps(steps),
    note,
  ];
  const date =
    at !== undefined &&
    new Date(at * 1000).toLocaleString(language, { dateStyle: 'short', timeStyle: 'short' });
  return (
    <>
      <tr>
        <td>{who}</td>
        {hasWord && <td>{word}</td>}
        <td>{title}</td>
        <td>
          {date} {attempts > 1 && <small>{words.check.attempts(attempts)}</small>}
        </td>
        <td>{done.filter((one) => one !== null).join(', ')}</td>
        <td>{run === null && minutes}</td>
      </tr>
      {told.length > 0 && (
        <tr>
          <td colSpan={words.check.columns.length}>
            <Answers who={who} told={told} />
          </td>
        </tr>
      )}
    </>
  );
}

/** Each question with the chosen answer. */
function Answers({ who, told }: { readonly who: string; readonly told: readonly Told[] }) {
  const words = useLessonWords();
  return (
    <details>
      <summary>{words.check.answers(who)}</summary>
      <ol>
        {told.map(({ key, ask, said, isRight }) => (
          <li key={key}>
            {ask} <b>{said ?? words.unknown}</b>{' '}
            {isRight === null ? null : isRight ? (
              <Check size={14} role="img" aria-label={words.isRight} />
            ) : (
              <X size={14} role="img" aria-label={words.check.wrong} />
            )}
          </li>
        ))}
      </ol>
    </details>
  );
}

/** The table for a spreadsheet: a row for each student and lesson, and a column for each question. */
function tableOf(rows: readonly Row[], columns: readonly string[]): readonly (readonly Cell[])[] {
  const questions = new Map(
    rows.flatMap(({ title, told }) => told.map(({ key, ask }) => [key, `${title}: ${ask}`])),
  );
  const lines = rows.map(({ result, solution, title, told, note, attempts }): readonly Cell[] => {
    const { who, word, minutes, run, at, restarts = 0 } = result;
    const { right, questions: count } = scoreOf(result);
    const counted = run === null ? [right, count, null] : [null, null, solution?.steps ?? null];
    const date = at === undefined ? null : new Date(at * 1000);
    const answers = new Map(told.map(({ key, said }) => [key, said]));
    const chosen = [...questions.keys()].map((key) => answers.get(key) ?? null);
    const tries = [attempts, run === null ? restarts : null];
    return [who, word, title, ...counted, minutes, note, date, ...tries, ...chosen];
  });
  return [[...columns, ...questions.values()], ...lines];
}

/** The wrong first answers, the most frequent first. */
function Mistaken({ rows }: { readonly rows: readonly Row[] }) {
  const words = useLessonWords().check;
  const wrong = rows.flatMap(({ told }) =>
    told.flatMap(({ ask, said, isRight }) =>
      isRight !== false || said === null ? [] : [`${ask} ${said}`],
    ),
  );
  const frequent = [...groupedBy(wrong, (text) => text)]
    .toSorted(([, a], [, b]) => b.length - a.length)
    .slice(0, 10);
  if (frequent.length === 0) return null;
  return (
    <>
      <h3>{words.mistaken}</h3>
      <ul>
        {frequent.map(([text, { length }]) => (
          <li key={text}>
            <b>{length} ×</b> {text}
          </li>
        ))}
      </ul>
    </>
  );
}
