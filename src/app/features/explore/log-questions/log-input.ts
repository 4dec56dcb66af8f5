import type {
  LogParseNote,
  LogInputProblem,
  LogQuestion,
  ParsedLogs,
} from '../../../../teaching/log-questions/log-question.js';
import { findLogLimitViolation } from '../../../../teaching/log-questions/reader/log-limits.js';
import { LINE_BREAK } from '../../../../teaching/log-questions/reader/log-lines.js';
import { parseLogs } from '../../../../teaching/log-questions/reader/parse-logs.js';
import { isSingleLogText, withServerLog, withoutServer, withPastedText } from './edit-question.js';

/**
 * The state of the log editor: the last valid logs (`question`), and any typed input that could not be applied to them.
 */
export interface LogEditorState {
  readonly question: LogQuestion;
  /** Each server's raw text, if its row cannot be drawn as entries. The text stays visible until it is corrected. */
  readonly drafts: readonly (string | undefined)[];
  /** A pasted text that was refused. It stays in an editable box, also once the user has corrected it. */
  readonly text: string | undefined;
  /** The lines of `text` that the user chose to skip. They stay in the box, and are read again once they are edited. */
  readonly skippedLines?: readonly string[];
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
  skippedLines = [],
  refusal,
}: LogEditorState): LogInputProblem | null {
  const whole = pasted === undefined ? null : parseWithout(skippedLines, pasted);
  if (whole !== null && 'problem' in whole) return whole.problem;
  const problems = drafts.flatMap((text, server) => {
    const parsed = text === undefined ? null : parseDraft(question, server, text);
    return parsed !== null && 'problem' in parsed ? [parsed.problem] : [];
  });
  return refusal ?? problems[0] ?? null;
}

/** Parses a text without some of its lines. A problem's line number still refers to the whole text. */
function parseWithout(skippedLines: readonly string[], text: string): ParsedLogs {
  if (skippedLines.length === 0) return parseLogs(text);
  const kept = [...text.split(LINE_BREAK).entries()].filter(
    ([, line]) => !skippedLines.includes(line),
  );
  const parsed = parseLogs(kept.map(([, line]) => line).join('\n'));
  if ('question' in parsed) return parsed;
  const [position] = kept[(parsed.problem.line ?? 0) - 1] ?? [];
  return position === undefined ? parsed : { problem: { ...parsed.problem, line: position + 1 } };
}

/**
 * Parses a row's raw text. It is prefixed with `S1:`, so that the parser does not skip a typed word as a label or a
 * title.
 */
function parseDraft(question: LogQuestion, server: number, text: string): ParsedLogs {
  const terms = text.replace(/^\s*S\d\s*[:：]/i, '').replaceAll(/[-_]+/g, ' $& ');
  return withPastedText(question, `S1: ${terms}`, server);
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
  const parsed = parseDraft(input.question, server, text);
  if ('problem' in parsed) return withDraft({ ...input, refusal: null, notes: [] }, server, text);
  return withDraft(withParsed(input, parsed), server, /^[\d ]*$/.test(text) ? undefined : text);
}

/** Ends the editing of a row. If its raw text is valid, such as `1 1 -`, the row is drawn as entries again. */
export function withRowEditingEnded(input: LogEditorState, server: number): LogEditorState {
  const text = input.drafts[server];
  const isValid = text !== undefined && 'question' in parseDraft(input.question, server, text);
  return isValid ? withDraft(input, server) : input;
}

export function withPaste(
  input: LogEditorState,
  text: string,
  server: number | null,
): LogEditorState {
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
  const lines = new Set(text.split(LINE_BREAK));
  const skippedLines = input.skippedLines?.filter((line) => lines.has(line)) ?? [];
  const parsed = parseWithout(skippedLines, text);
  return {
    ...createLogEditorState(input.question),
    ...('question' in parsed && parsed),
    text,
    skippedLines,
  };
}

/** Matches a line that gives only indexes or votes, such as `nextIndex: 3 3 2`. */
const OTHER_STATE =
  /^[^\p{L}\d]*(?:next|match|commit|lastApplied|votedFor|total)(?!.*(?:log|[|;]))/iu;
/** Matches what any log has: a number of its own, a list, a name with a colon, or a word for an empty log. */
const SIGN_OF_LOG =
  /(?<![a-su-z\d]|(?:server|node|term) )\d|[[:：=]|(?<![\w-])--?(?![\w>-])|empty|none|nothing|空/iu;
const SERVER_NUMBER = /(?<=\b[a-su-z]|(?:server|node|follower) ?)\d/gi;

/** True if a line has a sign of a log, or is the only one about some server, as `S3 is like S2` may be. */
function mayHoldLog(line: string, text: string): boolean {
  const otherServers = new Set(text.replace(line, '').match(SERVER_NUMBER));
  const hasOwnServer = line.match(SERVER_NUMBER)?.some((server) => !otherServers.has(server));
  return hasOwnServer === true || (SIGN_OF_LOG.test(line) && !OTHER_STATE.test(line));
}

/** Skips the line of the pasted text that has the problem. Returns null if that could drop a log, or would leave none. */
export function withLineSkipped(
  input: LogEditorState,
  { kind, line = 0 }: LogInputProblem,
): LogEditorState | null {
  const { text = '', skippedLines = [] } = input;
  const written = text.split(LINE_BREAK)[line - 1];
  // Any other problem concerns the whole text, a log, or a heading that gives the numbers below it their meaning.
  const isStray = kind === 'not-a-log' || kind === 'not-a-term';
  if (!written || !isStray || mayHoldLog(written, text)) return null;
  const next = withWholeText({ ...input, skippedLines: [...skippedLines, written] }, text);
  return findInputProblem(next)?.kind === 'no-logs' ? null : next;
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
