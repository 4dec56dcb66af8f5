import type { ReactNode } from 'react';
import { RPC_NAMES } from '../../../i18n/rpc-names.js';
import {
  progressOf,
  type FollowedMessage,
} from '../../../teaching/replication/followed-message.js';
import { hasOpenLessonQuestion } from '../../store/modes/is-awaiting-quiz-answer.js';
import { partsHiddenByLesson } from '../../store/modes/lesson-view.js';
import { useAppState, useWords } from '../../ui/app-context.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import type { LogGeometry } from '../log/annotation-geometry.js';
import { findColumn } from '../log/log-columns.js';
import { StripCells } from './strip-cells.js';
import { senderTextsOf, stripDecisionOf, type StripRequest } from './strip-content.js';
import { usePlainNames, useReplicationWords } from './words.js';
import { useElementSize } from '../../ui/use-element-size.js';
import { linesInCell } from '../log/row-layout.js';
import { withNonBreakingPhrases } from '../../ui/non-breaking-phrases.js';

interface Props {
  readonly message: FollowedMessage;
  readonly request: StripRequest;
  /** The request's place in a repair, from 1. It is 0 outside a repair. */
  readonly attempt: number;
  readonly geometry: LogGeometry;
  /** A caption about something else, which replaces the message's result. */
  readonly caption: ReactNode;
  /** The entries for which the cells have no room. */
  readonly namedEntries: ReactNode;
}

const shown = (value: number): number | '?' => (value < 0 ? '?' : value);

/** The message under discussion, followed by the receiver's decision and by what the sender knows of it. */
export function MessageStrip({
  message,
  request,
  attempt,
  geometry,
  caption,
  namedEntries,
}: Props): Markup {
  const words = useReplicationWords();
  const plain = usePlainNames();
  const [cells, { height }] = useElementSize<HTMLDivElement>();
  const { path, from, to } = message.exchange;
  const hidesResult = useAppState(
    (state) => hasOpenLessonQuestion(state) || partsHiddenByLesson(state).includes('commit'),
  );
  return (
    <>
      <p className="strip-title">
        <b>{plain?.request ?? RPC_NAMES[path]}</b>{' '}
        <span>
          <b translate="no">{`${from} → ${to}`}</b>
          {` · ${attempt > 0 ? words.attempt(attempt) : words.term(shown(message.exchange.request.term))}`}
        </span>
      </p>
      <div className="log-cells strip-cells" aria-hidden="true" ref={cells}>
        <StripCells
          request={request}
          geometry={geometry}
          maxLines={linesInCell(height / geometry.em)}
        />
      </div>
      <StripFields request={request} geometry={geometry} />
      {request.leaderCommit !== null && plain === null && (
        <p className="strip-commit">
          <Field name="leaderCommit" value={request.leaderCommit} />
        </p>
      )}
      <div className="strip-result">
        {caption ?? (hidesResult ? namedEntries : <StripResult {...{ message, namedEntries }} />)}
      </div>
    </>
  );
}

function Field({ name, value }: { readonly name: string; readonly value: number }): Markup {
  return (
    <>
      <span translate="no">{name}</span> <b>{shown(value)}</b>
    </>
  );
}

/** Names the request's parts. The two labels meet under the right edge of the checked entry, if there is room. */
function StripFields({
  request: { checked, entries },
  geometry: { columns },
}: Pick<Props, 'request' | 'geometry'>): Markup {
  const words = useReplicationWords();
  const plain = usePlainNames();
  const index = checked?.index ?? 0;
  const at = (offset: number) => (index < 0 ? '?' : index + offset);
  return (
    <p
      className="strip-fields"
      style={{ '--checked-end': `${columns.x(findColumn(columns, index)?.to ?? index)}px` }}
    >
      <span>
        {checked && (
          <>
            <span
              className={plain ? undefined : 'when-wide'}
            >{`${entries ? words.check : words.lastEntry} `}</span>
            <Field name={plain?.index ?? `${checked.field}Index`} value={index} />
            {' · '}
            <Field name={plain?.term ?? `${checked.field}Term`} value={checked.term} />
          </>
        )}
      </span>{' '}
      {entries && (
        <span className="strip-entries">
          {entries.length === 0 ? words.noEntries : words.carries(at(1), at(entries.length))}
        </span>
      )}
    </p>
  );
}

function StripResult({ message, namedEntries }: Pick<Props, 'message' | 'namedEntries'>): Markup {
  const words = useReplicationWords();
  const { verdicts } = useWords();
  const { to } = message.exchange;
  const decision = stripDecisionOf(message, words, verdicts);
  const [status, ...conclusions] = senderTextsOf(message, words, verdicts);
  // Once the sender has drawn a conclusion, that is the news, and it gets the room of the receiver's details.
  const details = conclusions.length > 0 ? [] : (decision?.details ?? []);
  return (
    <>
      <p className="at-receiver" data-accepted={decision?.isAccepted}>
        {decision === null ? (
          words.atReceiver[progressOf(message)]?.(to)
        ) : (
          <b>{`${decision.isAccepted ? '✓' : '✗'} ${to} ${decision.text}`}</b>
        )}{' '}
        <span className="strip-details">
          {withNonBreakingPhrases(details.join(words.separator))}
        </span>
      </p>
      {namedEntries}
      <p className="at-sender">
        {status} {conclusions[0] && <b>{`${message.exchange.from} ${conclusions[0]}`}</b>}
        <span className="strip-details">{conclusions[1] && words.separator + conclusions[1]}</span>
      </p>
    </>
  );
}
