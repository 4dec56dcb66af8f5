import { TriangleAlert } from 'lucide-react';
import { use, useEffect, useMemo, useState } from 'react';
import { logExerciseWords } from '../../../../i18n/catalogs/log-exercise.js';
import { scenarioWords } from '../../../../i18n/catalogs/scenarios.js';
import { useApp, useAppState, useLocalizedCatalog, useWords } from '../../../ui/app-context.js';
import { FormPage } from '../../../ui/form-page.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { textDraftKey } from '../../../store/state/drafts.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import { loadBuiltInLessons, loadCourseTests } from '../../course/progress/syllabus.js';
import { CHOSEN_KEYS } from './answer-key-choice.js';
import { AssignmentResults } from './assignment-results.js';
import { createResultMarker, markOpenLesson } from './mark-result.js';
import { NO_RESULTS, ResultReader, type DamagedLine, type ParsedResults } from './parse-results.js';
import { buildResultTables, type ResultTable } from './result-tables.js';
import { SaveCsvButton } from './save-csv-button.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';
import './student-results-checker.css';

/** Shows a class's results to the teacher, with one table for each assignment. No data leaves the page. */
export function StudentResultsChecker(): Markup {
  const words = useLessonWords().check;
  const { raftarium } = useApp();
  const { sheets } = useWords();
  const [text = '', setText] = usePersistedDraft(textDraftKey('results'));
  const [reader] = useState(() => new ResultReader(raftarium));
  const [parsed, setParsed] = useState(NO_RESULTS);
  const [isSlow, setSlow] = useState(false);
  useEffect(() => {
    let isCurrent = true;
    async function update(): Promise<void> {
      const latest = await reader.read(text, () => {
        if (isCurrent) setSlow(true);
        return isCurrent;
      });
      if (!isCurrent || latest === null) return;
      setParsed(latest);
      setSlow(false);
    }
    void update();
    return () => {
      isCurrent = false;
    };
  }, [text, reader]);
  const { hasText, submissions, damaged } = parsed;
  const hasLines = submissions.length + damaged.length > 0;

  return (
    <FormPage className="check-results" title={sheets.results} intro={words.intro}>
      <label className="form-card stack">
        <span className="field-label">{words.lines}</span>
        <textarea rows={5} value={text} onChange={(event) => setText(event.target.value)} />
      </label>
      <div role="status" className="stack">
        {isSlow && <p>{words.scoring}</p>}
        <DamagedLines damaged={damaged} />
      </div>
      {hasText && !hasLines && <p>{words.none}</p>}
      {hasLines && <ClassResults parsed={parsed} />}
    </FormPage>
  );
}

const isLost = ({ intactCopy }: DamagedLine): boolean => intactCopy === undefined;

function DamagedLines({ damaged }: { readonly damaged: readonly DamagedLine[] }): Markup {
  const words = useLessonWords().check;
  const lost = damaged.filter(isLost);
  return (
    <>
      {lost.length > 0 && (
        <div className="error-box damaged-lines">
          <h2>
            <TriangleAlert size="1em" aria-hidden="true" /> {words.damagedTitle(lost.length)}
          </h2>
          {lost.map(({ at, studentName, line }) => (
            <p key={line}>{words.damaged(at, studentName, line.slice(0, 12))}</p>
          ))}
        </div>
      )}
      {damaged.map(
        ({ at, line, intactCopy }) =>
          intactCopy && (
            <p key={line} className="note">
              {words.damagedCopy(at, intactCopy.studentName, intactCopy.at)}
            </p>
          ),
      )}
    </>
  );
}

/** Arranges the results in tables. A submission is marked only once, until the language or the open lesson changes. */
function useResultTables({ submissions, original }: ParsedResults): readonly ResultTable[] {
  const words = useLessonWords().check;
  const exerciseWords = useLocalizedCatalog(logExerciseWords);
  const scenarios = useLocalizedCatalog(scenarioWords);
  const language = useAppState((state) => state.preferences.language);
  // The teacher's open lesson has the texts that a result may lack.
  const open = useAppState(({ runDescription }) => runDescription);
  const builtIn = use(loadBuiltInLessons());
  const tests = use(loadCourseTests());
  const mark = useMemo(() => {
    const lessons = [...builtIn, ...tests, ...(open === null ? [] : [open])];
    return createResultMarker({ language, words, exerciseWords, scenarios, lessons });
  }, [builtIn, tests, open, language, words, exerciseWords, scenarios]);
  const openEdition = useMemo(() => markOpenLesson(open, language, mark), [open, language, mark]);
  const [chosenIds] = usePersistedDraft(CHOSEN_KEYS);
  return useMemo(
    () =>
      buildResultTables(
        submissions.map(mark),
        original,
        { words, language },
        { open: openEdition, chosenIds },
      ),
    [submissions, mark, original, words, language, openEdition, chosenIds],
  );
}

const aboutOf = ({ rows }: ResultTable): string | null => rows[0]?.result.about ?? null;

function ClassResults({ parsed }: { readonly parsed: ParsedResults }): Markup {
  const words = useLessonWords().check;
  const tables = useResultTables(parsed);
  const lost = parsed.damaged.filter(isLost);
  const assignments = new Set(tables.map(aboutOf));
  return (
    <>
      {tables.length !== 1 && (
        <SaveCsvButton tables={tables} damaged={lost} label={words.saveAll} />
      )}
      {tables.map((table) => (
        <AssignmentResults key={table.key} table={table}>
          <SaveCsvButton
            tables={[table]}
            // A damaged line goes into every file, unless it names the assignment of another table.
            damaged={lost.filter(
              ({ about }) => about === aboutOf(table) || !assignments.has(about),
            )}
            label={words.save}
            name={table.heading}
          />
        </AssignmentResults>
      ))}
    </>
  );
}
