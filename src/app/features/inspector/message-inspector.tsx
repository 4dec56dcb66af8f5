import type { ExchangeStatus } from '../../../teaching/explain/exchange-status.js';
import {
  listRpcRuleChecks,
  findRpcDecision,
  type RpcRuleCheck,
} from '../../../teaching/explain/rpc-rule-checks.js';
import type { MessageDetailsWords } from '../../../i18n/en/message-details.js';
import { formatFactHeadline } from '../../../i18n/format-headlines.js';
import type { Exchange } from '../../../core/simulation/exchange.js';
import type { Fact } from '../../../core/simulation/facts.js';
import { toMessageRef } from '../../../core/simulation/world-draft.js';
import { useRunWords } from '../../ui/use-run-words.js';
import { messageVerbPhrase } from '../../diagrams/stage/message-descriptions.js';
import { senderAndReceiver, messageLabelOf } from '../../diagrams/stage/message-labels.js';
import { CopyAsCurlButton } from './copy-as-curl-button.js';
import { MessageBodyJson } from './message-json.js';
import { describeRequestChanges } from './request-changes.js';
import { useExchangeStatus, useMessageInspectorWords } from './use-exchange-status.js';
import { ReceiverRuleChecklist, SenderReaction } from './receiver-rule-checklist.js';
import { withNonBreakingPhrases } from '../../ui/non-breaking-phrases.js';
import '../../ui/inspector-headings.css';
import './inspector.css';

/** One HTTP exchange: its result and the reason, the request, the reply, and what happens next. */
export function MessageInspector({ exchange }: { readonly exchange: Exchange }) {
  const progress = useExchangeStatus(exchange);
  const [from, to] = senderAndReceiver(exchange);
  return (
    <>
      <header className="inspector-head row">
        <h2 translate="no">
          {from} → {to}
        </h2>
        <Decision progress={progress} />
      </header>
      <div className="inspector-columns of-message">
        <RequestSection progress={progress} />
        {progress.status !== 'not-sent' && (
          <section className="group">
            <ReplySection progress={progress} />
          </section>
        )}
        <ReceiverRuleChecklist progress={progress} />
        <div>
          <SenderReaction progress={progress} />
          <CopyAsCurlButton key={exchange.id} exchange={exchange} />
        </div>
      </div>
    </>
  );
}

interface ProgressProps {
  readonly progress: ExchangeStatus;
}

/** The receiver's decision and its reason. Until there is one, the purpose of the message. */
function Decision({ progress }: ProgressProps) {
  const { exchange, status, received } = progress;
  const words = useRunWords();
  const whyWords = useMessageInspectorWords();
  const decision = received === null ? comingLossOf(progress) : findRpcDecision(received.facts);
  if (decision !== null) {
    const { title, why } = formatFactHeadline(words.facts, decision);
    return (
      <p className="why">
        {withNonBreakingPhrases(title)} <small>{withNonBreakingPhrases(why ?? '')}</small>
      </p>
    );
  }
  const outlook = status === 'over' ? '' : whyWords.underWay(exchange.to);
  return (
    <p className="why">
      {senderAndReceiver(exchange)[0]} {messageVerbPhrase(exchange, words)}{' '}
      <small>
        {status === 'not-sent'
          ? whyWords.notSent
          : `${messageLabelOf(exchange, words).meaning}. ${outlook}`}
      </small>
    </p>
  );
}

/** The simulation reports a loss when the message would have arrived, but it is known before that. */
const comingLossOf = ({ exchange, status }: ExchangeStatus): Fact | null =>
  status === 'not-sent' || exchange.lost === null
    ? null
    : { kind: 'message-lost', loss: exchange.lost, ...toMessageRef(exchange) };

function RequestSection({ progress }: ProgressProps) {
  const words = useMessageInspectorWords();
  const { exchange, received, before } = progress;
  const changes = describeRequestChanges(exchange, before);
  const decidingCheck =
    received === null ? undefined : listRpcRuleChecks(exchange, received.facts).at(-1);
  return (
    <section className="group">
      <h3>
        <code>POST {exchange.path}</code>{' '}
        <span className="note">{formatRequestTimes(exchange, words)}</span>
      </h3>
      <MessageBodyJson
        value={exchange.request}
        compared={decidingCheck === undefined ? [] : FIELDS_BY_CHECK[decidingCheck.asks]}
      />
      {changes.length > 0 && <p className="note">{words.differs(changes)}</p>}
    </section>
  );
}

/** The fields of a request that each check compares. */
const FIELDS_BY_CHECK: Readonly<Record<RpcRuleCheck['asks'], readonly string[]>> = {
  term: ['term'],
  vote: ['candidateId'],
  log: ['lastLogIndex', 'lastLogTerm'],
  'entry-before': ['prevLogIndex', 'prevLogTerm'],
  conflict: ['entries'],
  'new-entries': ['entries'],
  commit: ['leaderCommit'],
  'in-snapshot': ['prevLogIndex'],
  'new-snapshot': ['lastIncludedIndex'],
  leads: ['command'],
};

function formatRequestTimes(exchange: Exchange, words: MessageDetailsWords): string {
  const { phase, lost, reply, sentAt, arrivesAt } = exchange;
  const isLost = reply === null && (phase === 'silent' || (phase === 'request' && lost));
  if (isLost) return words.sentLost(sentAt);
  return words.sent(sentAt, arrivesAt, phase !== 'request');
}

function ReplySection({ progress: { exchange, status } }: ProgressProps) {
  const words = useMessageInspectorWords();
  const { reply, phase, lost } = exchange;
  const isOver = status === 'over';
  if (reply === null) {
    const pending = phase === 'served' ? words.processing : words.waiting;
    return <p className="note">{isOver ? words.failures['timed-out'] : pending}</p>;
  }
  if (reply.failure !== null)
    return <p className="panic warning">{words.failures[reply.failure]}</p>;
  const { sentAt, arrivesAt } = reply;
  const arrival = isOver ? words.sent(sentAt, arrivesAt, true) : words.inFlight(arrivesAt);
  const times = lost || phase === 'silent' ? words.sentLost(sentAt) : arrival;
  return (
    <>
      <h3>
        <code>
          {reply.status} {reply.status === 200 ? 'OK' : 'Service Unavailable'}
        </code>{' '}
        <span className="note">{times}</span>
      </h3>
      <MessageBodyJson value={reply.body} compared={[]} />
    </>
  );
}
