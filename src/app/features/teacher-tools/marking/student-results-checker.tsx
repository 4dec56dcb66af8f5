import { useEffect, useState } from 'react';
import { useApp, useAppState, useWords } from '../../../ui/app-context.js';
import { FormPage } from '../../../ui/form-page.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { textDraftKey } from '../../../store/state/drafts.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import { AssignmentResults } from './assignment-results.js';
import { findUndamagedSubmission, groupByAssignment } from './class-summary.js';
import { parseResults, type ParsedResults } from './parse-results.js';
import { SaveCsvButton } from './save-csv-button.js';
import { useResultRows, type ResultRow } from './use-result-rows.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';
import './student-results-checker.css';

/** Shows a class's results to the teacher, with one table for each assignment. No data leaves the page. */
export function StudentResultsChecker() {
  const words = useLessonWords().check;
  const { raftarium } = useApp();
  const { sheets } = useWords();
  const [text = '', setText] = usePersistedDraft(textDraftKey('results'));
  const [parsed, setParsed] = useState<ParsedResults>({
    text: '',
    submissions: [],
    damaged: [],
    original: null,
  });
  const { submissions, damaged } = parsed;
  useEffect(() => {
    let isCurrent = true;
    async function update(): Promise<void> {
      const latest = await parseResults(text, raftarium, () => isCurrent);
      if (isCurrent && latest !== null) setParsed(latest);
    }
    void update();
    return () => {
      isCurrent = false;
    };
  }, [text, raftarium]);

  return (
    <FormPage className="check-results" title={sheets.results} intro={words.intro}>
      <label className="form-card stack">
        <span className="field-label">{words.lines}</span>
        <textarea rows={5} value={text} onChange={(event) => setText(event.target.value)} />
      </label>
      <div role="status">
        {parsed.text !== text && <p>{words.scoring}</p>}
        {damaged.map((one) => {
          const intact = findUndamagedSubmission(one, submissions);
          return intact === undefined ? (
            <p key={one.line}>{words.damaged(one.at, one.studentName, one.line.slice(0, 12))}</p>
          ) : (
            <p key={one.line} className="note">
              {words.damagedCopy(one.at, intact.result.studentName, intact.at)}
            </p>
          );
        })}
      </div>
      {parsed.text.trim() !== '' && submissions.length + damaged.length === 0 && (
        <p>{words.none}</p>
      )}
      {submissions.length > 0 && <ClassResults parsed={parsed} />}
    </FormPage>
  );
}

function ClassResults({ parsed }: { readonly parsed: ParsedResults }): Markup {
  const words = useLessonWords().check;
  const rows = useResultRows(parsed);
  const language = useAppState((state) => state.preferences.language);
  const assignments = groupByAssignment(rows, language);
  /** Adds the first question to a title that several assignments share. */
  function distinctHeading(heading: string, [row]: readonly ResultRow[]): string {
    const isShared = assignments.filter((one) => one.heading === heading).length > 1;
    const question = row?.result.answerTexts && row.answers[0]?.question;
    return isShared && question && !heading.includes(question)
      ? words.withFirstQuestion(heading, question)
      : heading;
  }
  return (
    <>
      {assignments.length > 1 && (
        <SaveCsvButton rows={assignments.flatMap((one) => one.rows)} label={words.saveAll} />
      )}
      {assignments.map((one) => (
        <AssignmentResults
          key={one.key}
          heading={distinctHeading(one.heading, one.rows)}
          rows={one.rows}
        />
      ))}
    </>
  );
}
