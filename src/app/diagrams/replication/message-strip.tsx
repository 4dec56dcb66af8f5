import { RPC_NAMES } from '../../../i18n/rpc-names.js';
import { shortCommand } from '../../../i18n/short-command-formats.js';
import { findNextIndexInSnapshot } from '../../../teaching/explain/snapshot-repair.js';
import type { FollowedMessage } from '../../../teaching/replication/followed-message.js';
import { hasOpenLessonQuestion } from '../../store/modes/is-awaiting-quiz-answer.js';
import { partsHiddenByLesson } from '../../store/modes/lesson-view.js';
import { useAppState, useWords } from '../../ui/app-context.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { SignIcon } from '../../ui/sign-icon.js';
import type { LogGeometry } from '../log/annotation-geometry.js';
import { findColumn } from '../log/log-columns.js';
import { StripCells } from './strip-cells.js';
import { stripResultOf, type ReceiverDecision, type StripRequest } from './strip-content.js';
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
}

const shown = (value: number): number | '?' => (value < 0 ? '?' : value);

/** The message under discussion, followed by the receiver's decision and by what the sender knows of it. */
export function MessageStrip({ message, request, attempt, geometry }: Props): Markup {
  const words = useReplicationWords();
  const plain = usePlainNames();
  const [cells, { height }] = useElementSize<HTMLDivElement>();
  const { path, from, to, request: body } = message.exchange;
  const which = 'term' in body ? words.term(shown(body.term)) : shortCommand(body.command);
  const hidesResult = useAppState(
    (state) => hasOpenLessonQuestion(state) || partsHiddenByLesson(state).includes('commit'),
  );
  return (
    <>
      <p className="strip-title">
        <b>{path === '/request' ? words.forwarded : (plain?.request ?? RPC_NAMES[path])}</b>{' '}
        <span>
          <b translate="no">{`${from} → ${to}`}</b>
          <span>{` · ${attempt > 0 ? words.attempt(attempt) : which}`}</span>
        </span>
      </p>
      <div className="log-cells strip-cells" aria-hidden="true" ref={cells}>
        <StripCells
          request={request}
          geometry={geometry}
          maxLines={linesInCell(height / geometry.em)}
        />
      </div>
      <StripFields message={message} request={request} geometry={geometry} />
      <div className="strip-result">{!hidesResult && <StripResult message={message} />}</div>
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
  message,
  request: { checked, entries, leaderCommit },
  geometry: { columns },
}: Pick<Props, 'message' | 'request' | 'geometry'>): Markup {
  const words = useReplicationWords();
  const plain = usePlainNames();
  const inSnapshot = useAppState(({ moment }) =>
    findNextIndexInSnapshot(message.exchange, moment.world),
  );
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
          {inSnapshot !== null && (
            <span className="strip-note">{words.nextInSnapshot(inSnapshot)}</span>
          )}
        </span>
      )}{' '}
      {leaderCommit !== null && plain === null && (
        <span className="strip-commit">
          <Field name="leaderCommit" value={leaderCommit} />
        </span>
      )}
    </p>
  );
}

/** Lists what the receiver did, and why no more. The reason is left out of a long list, because the cells show it. */
function detailsOf({
  reason,
  deletion,
  storage,
  commit,
  restraint,
}: ReceiverDecision): readonly (string | undefined)[] {
  const actions = [deletion, storage, commit, restraint].filter((action) => action !== undefined);
  return actions.length > 1 || restraint !== undefined ? actions : [reason, ...actions];
}

function StripResult({ message }: Pick<Props, 'message'>): Markup {
  const strip = useReplicationWords();
  const { verdicts } = useWords();
  const { from, to } = message.exchange;
  const { atReceiver, atSender } = stripResultOf(message, { strip, verdicts });
  const details = (...parts: readonly (string | undefined)[]): Markup => (
    <span>
      {parts
        .filter((part) => part !== undefined)
        .map((part, i) => (
          <span key={part}>{withNonBreakingPhrases(i === 0 ? part : strip.separator + part)}</span>
        ))}
    </span>
  );
  return (
    <>
      {typeof atReceiver === 'string' ? (
        <p className="at-receiver">{atReceiver}</p>
      ) : (
        <p className="at-receiver" data-accepted={atReceiver.isAccepted}>
          <b>
            <SignIcon isTick={atReceiver.isAccepted} /> {`${to} ${atReceiver.decision}`}
          </b>{' '}
          {details(...detailsOf(atReceiver))}
        </p>
      )}
      {typeof atSender === 'string' ? (
        <p className="at-sender">{atSender}</p>
      ) : (
        <p className="at-sender">
          <b>{`${from} ${atSender.conclusion}`}</b> {details(atSender.reason)}
        </p>
      )}
    </>
  );
}
