import {
  LOG_QUESTION_LIMITS,
  type LogParseNote,
  type LogInputProblem,
  type LogQuestion,
  type ParsedLogs,
} from '../../../../teaching/log-questions/log-question.js';
import { findLogLimitViolation } from '../../../../teaching/log-questions/reader/log-limits.js';
import { LINE_BREAK } from '../../../../teaching/log-questions/reader/log-lines.js';
import { parseLogs } from '../../../../teaching/log-questions/reader/parse-logs.js';
import {
  isSingleLogText,
  withServerLog,
  withoutServer,
  withPastedText,
  withUnreadText,
} from './edit-question.js';

/**
 * The state of the log editor: the last valid logs (`question`), and any typed input that could not be applied to them.
 */
export interface LogEditorState {
  readonly question: LogQuestion;
  /** Each server's raw text, if its row cannot be drawn as entries. The text stays visible until it is corrected. */
  readonly drafts: readonly (string | undefined)[];
  /** A pasted text that was refused. It stays in an editable box, also once the user has corrected it. */
  readonly text: string | undefined;
  /**
   * Why the last edit was rejected. It is null if the edit was accepted, or if the invalid text was kept in `drafts` or
   * `text`.
   */
  readonly refusal: LogInputProblem | null;
  readonly notes: readonly LogParseNote[];
}

export const createLogEditorState = (question: LogQuestion): LogEditorState => ({
  question,
  drafts: [],
  text: undefined,
  refusal: null,
  notes: [],
});

/**
 * Returns the first problem with the input, or null. While there is a problem, the answers to `question` do not apply
 * to what the user has entered.
 */
export function findInputProblem({
  question,
  drafts,
  text: pasted,
  refusal,
}: LogEditorState): LogInputProblem | null {
  const whole = pasted === undefined ? null : parseLogs(pasted);
  if (whole !== null && 'problem' in whole) return refusal ?? whole.problem;
  const problems = drafts.flatMap((text, server) => {
    const parsed = text === undefined ? null : parseDraft(question, server, text);
    return parsed !== null && 'problem' in parsed ? [parsed.problem] : [];
  });
  return refusal ?? problems[0] ?? null;
}

/**
 * Parses a row's raw text. It is prefixed with `S1:`, so that the parser does not skip a typed word as a label or a
 * title.
 */
function parseDraft(question: LogQuestion, server: number, text: string): ParsedLogs {
  const terms = text.replace(/^\s*S\d\s*[:：]/i, '').replaceAll(/[-_]+/g, ' $& ');
  const parsed = withPastedText(question, `S1: ${terms}`, server);
  if ('question' in parsed || parsed.problem.text === undefined) return parsed;
  return { problem: { ...parsed.problem, text: parsed.problem.text.replace(/^S1: /, '') } };
}

const withParsed = (input: LogEditorState, parsed: ParsedLogs): LogEditorState =>
  'problem' in parsed
    ? { ...input, refusal: parsed.problem, notes: [] }
    : { ...input, ...parsed, text: undefined, refusal: null };

const withDraft = (input: LogEditorState, server: number, text?: string): LogEditorState => ({
  ...input,
  drafts: input.question.logs.map((_, other) => (other === server ? text : input.drafts[other])),
});

export function withQuestion(input: LogEditorState, question: LogQuestion): LogEditorState {
  const problem = findLogLimitViolation(question);
  return withParsed(input, problem === null ? { question, notes: [] } : { problem });
}

/** Sets a row's text. The row is drawn as entries again once the text contains only valid terms. */
export function withRowText(input: LogEditorState, server: number, text: string): LogEditorState {
  // The text replaces the row's previous text, and with it any remark that was typed there.
  const previous = input.drafts[server] ?? '';
  const kept = input.question.unread?.filter(
    (one) => one.server !== server || !previous.includes(one.text),
  );
  const parsed = parseDraft(withUnreadText(input.question, kept), server, text);
  if ('problem' in parsed) return withDraft({ ...input, refusal: null, notes: [] }, server, text);
  return withDraft(withParsed(input, parsed), server, /^[\d ]*$/.test(text) ? undefined : text);
}

/** Ends the editing of a row. If its raw text is valid, such as `1 1 -`, the row is drawn as entries again. */
export function withRowEditingEnded(input: LogEditorState, server: number): LogEditorState {
  const text = input.drafts[server];
  const isValid = text !== undefined && 'question' in parseDraft(input.question, server, text);
  return isValid ? withDraft(input, server) : input;
}

/** Such a text is not kept, because drawing and storing it could take long. */
const isTooLong = (text: string): boolean => text.length > LOG_QUESTION_LIMITS.maxTextLength;
const TOO_LONG: ParsedLogs = { problem: { kind: 'text-too-long' } };

export function withPaste(
  input: LogEditorState,
  text: string,
  server: number | null,
): LogEditorState {
  if (isTooLong(text)) return withParsed(input, TOO_LONG);
  const parsed = withPastedText(input.question, text, server);
  const staysInRow = server !== null && isSingleLogText(text);
  if ('question' in parsed)
    return withParsed(
      staysInRow ? withDraft(input, server) : createLogEditorState(input.question),
      parsed,
    );
  return staysInRow
    ? withRowText(input, server, text.trim())
    : withWholeText(createLogEditorState(input.question), text.split(LINE_BREAK).join('\n'));
}

/** Sets the text in the editable box. The logs follow the text whenever it can be read. */
export function withWholeText(input: LogEditorState, text: string): LogEditorState {
  if (isTooLong(text) && text.length > (input.text?.length ?? 0))
    return withParsed(input, TOO_LONG);
  const parsed = parseLogs(text);
  return { ...createLogEditorState(input.question), ...('question' in parsed && parsed), text };
}

export const withEmptyRow = (input: LogEditorState, server: number): LogEditorState =>
  withQuestion(withDraft(input, server), withServerLog(input.question, server, []));

export const withoutRow = (
  { question, drafts }: LogEditorState,
  server: number,
): LogEditorState => ({
  ...createLogEditorState(withoutServer(question, server)),
  drafts: drafts.toSpliced(server, 1),
});
