import type { ReactNode } from 'react';
import type {
  LogCell,
  LogQuestion,
  UnreadText,
} from '../../../../teaching/log-questions/log-question.js';
import {
  logOf,
  userEnteredServerName,
  serversOf,
} from '../../../../teaching/log-questions/term-logs.js';
import { countEarlierEntries } from '../../../../teaching/log-questions/earlier-entries.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { termColorClass } from '../../../ui/formatting.js';
import { RoleIcon } from '../../../ui/icons.js';
import { useLogSheetWords } from './words.js';
import { typedCommandAt } from '../../../../teaching/log-questions/typed-commands.js';
import './log-rows.css';

const MIN_COLUMNS = { terms: 8, commands: 5 };

/**
 * Returns the CSS class for a log entry: a class for its safety, or `at-fault` if the entry makes the logs impossible.
 */
export type CellClassNameGetter = (cell: LogCell) => string;

/**
 * Shows a question's logs below their indexes. `renderLog` can render each row differently, for example as an input
 * field.
 */
export function LogRows({
  question,
  markCell,
  renderLog,
  hasRoomToGrow = true,
}: {
  readonly question: LogQuestion;
  readonly markCell?: CellClassNameGetter;
  readonly renderLog?: (server: number) => ReactNode;
  /** Whether empty columns follow the longest log. */
  readonly hasRoomToGrow?: boolean;
}) {
  const words = useLogSheetWords();
  const { logs, firstIndex = 1 } = question;
  const earlier = countEarlierEntries(question);
  const columns = Math.max(
    hasRoomToGrow ? MIN_COLUMNS[question.commands ? 'commands' : 'terms'] : 1,
    ...logs.map((log) => log.length + Number(hasRoomToGrow)),
  );
  return (
    <div className="term-logs" style={{ '--columns': columns }}>
      {earlier > 0 && (
        <span className="term-log-indexes earlier caption" aria-hidden="true">
          {earlier > 1 ? `1–${earlier}` : 1}
        </span>
      )}
      <div className="term-log-indexes caption" aria-hidden="true">
        {Array.from({ length: columns }, (_, i) => (
          <span key={i}>{firstIndex + i}</span>
        ))}
      </div>
      {serversOf(logs).map((server) => (
        <div className="term-log-row grid-row" key={server}>
          <ServerLabel question={question} server={server} />
          {earlier > 0 && (
            <span
              className="term-log-fold"
              role="img"
              aria-label={words.earlierEntries(earlier)}
              title={words.earlierEntries(earlier)}
            >
              ···
            </span>
          )}
          {renderLog?.(server) ?? (
            <div
              className="term-log"
              role="img"
              aria-label={`${words.logOf(userEnteredServerName(question, server))}: ${logOf(logs, server).join(', ') || words.empty}`}
            >
              <TermCells question={question} server={server} markCell={markCell} />
            </div>
          )}
          <UnreadTexts question={question} server={server} />
        </div>
      ))}
      <UnreadTexts question={question} server={undefined} />
    </div>
  );
}

/** Shows the unread text of one server's row, or that of no row. It also marks a log that the user has not given. */
function UnreadTexts({
  question,
  server,
}: {
  readonly question: LogQuestion;
  readonly server: number | undefined;
}): Markup {
  const { mark } = useLogSheetWords().added;
  const texts: readonly UnreadText[] = question.added?.includes(server ?? -1)
    ? [{ text: mark }]
    : (question.unread?.filter((one) => one.server === server) ?? []);
  if (texts.length === 0) return null;
  return (
    <p className="unread-texts" translate="no">
      {texts.map(({ text, column }, i) => (
        <mark key={i}>
          {column !== undefined && <b>{column}: </b>}
          {text}
        </mark>
      ))}
    </p>
  );
}

export function TermCells({
  question,
  server,
  markCell,
  onPress,
}: {
  readonly question: LogQuestion;
  readonly server: number;
  readonly markCell: CellClassNameGetter | undefined;
  readonly onPress?: (cell: LogCell) => void;
}) {
  return logOf(question.logs, server)
    .map((term, i) => ({
      term,
      index: i + 1,
      command: typedCommandAt(question, { server, index: i + 1 }),
    }))
    .map(({ term, index, command }) => (
      <span
        key={index}
        className={`term-cell log-entry ${termColorClass(term)} ${markCell?.({ server, index }) ?? ''}`}
        aria-hidden="true"
        onClick={() => onPress?.({ server, index })}
      >
        {term}
        {command !== '' && (
          <code className="truncated" translate="no" title={command}>
            {command}
          </code>
        )}
      </span>
    ));
}

function ServerLabel({
  question,
  server,
}: {
  readonly question: LogQuestion;
  readonly server: number;
}) {
  const words = useLogSheetWords();
  const { currentTerms, leader, crashed } = question;
  const currentTerm = typeof currentTerms === 'object' ? currentTerms[server] : currentTerms;
  const marks = [
    { role: 'leader' as const, label: words.leader, applies: leader === server },
    { role: 'down' as const, label: words.crashed, applies: crashed?.includes(server) === true },
  ].filter(({ applies }) => applies);
  return (
    <div className="term-log-server line">
      <b translate="no">{userEnteredServerName(question, server)}</b>
      {marks.map(({ role, label }) => (
        <span key={role} role="img" aria-label={label} title={label}>
          <RoleIcon role={role} />
        </span>
      ))}
      {typeof currentTerm === 'number' && (
        <small className="caption faint">{words.term(currentTerm)}</small>
      )}
    </div>
  );
}
