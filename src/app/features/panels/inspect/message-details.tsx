import { formatFactTitle } from '../../../../i18n/format-headlines.js';
import type { ExchangeStatus } from '../../../../teaching/explain/exchange-status.js';
import { findRpcDecision } from '../../../../teaching/explain/rpc-rule-checks.js';
import type { MessageDetailsWords } from '../../../../i18n/en/message-details.js';
import type { Exchange } from '../../../../core/simulation/exchange.js';
import type { Fact } from '../../../../core/simulation/facts.js';
import { toMessageRef } from '../../../../core/simulation/world-draft.js';
import { messageVerbPhrase } from '../../../diagrams/message-text/message-descriptions.js';
import {
  senderAndReceiver,
  messageLabelOf,
} from '../../../diagrams/message-text/message-labels.js';
import { useWords } from '../../../ui/app-context.js';
import { useFactReason } from '../../../ui/fact-headline.js';
import { CopyAsCurlButton } from './copy-as-curl-button.js';
import { describeRequestChanges } from './request-changes.js';
import { useMessageInspectorWords } from './use-exchange-status.js';
import { ReceiverRuleChecklist, SenderReplyHandling } from './receiver-rule-checklist.js';
import { withNonBreakingPhrases } from '../../../ui/non-breaking-phrases.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { shownExchangeOf } from '../../../../core/history/placeholder-command.js';
import { useInitialDisks } from '../../../ui/use-shown-values.js';

/** One HTTP exchange in full: its JSON, status and times, the receiver's rules, and what happens next. */
export function MessageDetails({ progress }: ProgressProps): Markup {
  const { exchange, status } = progress;
  return (
    <>
      <RequestSection progress={progress} />
      {status !== 'not-sent' && (
        <section className="group">
          <ReplySection progress={progress} />
        </section>
      )}
      <CopyAsCurlButton key={exchange.id} exchange={exchange} />
      <Decision progress={progress} />
      <ReceiverRuleChecklist progress={progress} />
      <SenderReplyHandling progress={progress} />
    </>
  );
}

function BodyJson({ body }: { readonly body: object }): Markup {
  // Lines break at the spaces between fields.
  const fields = Object.entries(body).map(([name, value]) => `"${name}":${JSON.stringify(value)}`);
  return (
    <pre className="json" tabIndex={0}>
      {`{${fields.join(', ')}}`}
    </pre>
  );
}

interface ProgressProps {
  readonly progress: ExchangeStatus;
}

/**
 * Shows what the receiver decided about a message, and why. Before the receiver has decided, shows the message's
 * purpose instead.
 */
function Decision({ progress }: ProgressProps) {
  const { status, received } = progress;
  const exchange = shownExchangeOf(progress.exchange, useInitialDisks());
  const words = useWords();
  const whyWords = useMessageInspectorWords();
  const decision = received === null ? comingLossOf(progress) : findRpcDecision(received.facts);
  const why = useFactReason(decision);
  if (decision !== null) {
    const title = formatFactTitle(words.facts, decision);
    return (
      <p>
        {withNonBreakingPhrases(title)} <span className="muted">{withNonBreakingPhrases(why)}</span>
      </p>
    );
  }
  const outlook = status === 'over' ? '' : whyWords.underWay(exchange.to);
  return (
    <p>
      {senderAndReceiver(exchange)[0]} {messageVerbPhrase(exchange, words)}{' '}
      <span className="muted">
        {status === 'not-sent'
          ? whyWords.notSent
          : `${messageLabelOf(exchange, words).meaning}. ${outlook}`}
      </span>
    </p>
  );
}

/**
 * Returns the `message-lost` fact of a lost message in advance, or null. The simulation reports it only when the
 * message would have arrived.
 */
const comingLossOf = ({ exchange, status }: ExchangeStatus): Fact | null =>
  status === 'not-sent' || exchange.lost === null
    ? null
    : { kind: 'message-lost', loss: exchange.lost, ...toMessageRef(exchange) };

function RequestSection({ progress }: ProgressProps) {
  const words = useMessageInspectorWords();
  const disks = useInitialDisks();
  const exchange = shownExchangeOf(progress.exchange, disks);
  const before = progress.before && shownExchangeOf(progress.before, disks);
  const changes = describeRequestChanges(exchange, before);
  return (
    <section className="group">
      <h3>
        <code>POST {exchange.path}</code>{' '}
        <span className="note">{formatRequestTimes(exchange, words)}</span>
      </h3>
      <BodyJson body={exchange.request} />
      {changes.length > 0 && <p className="note">{words.differs(changes)}</p>}
    </section>
  );
}

function formatRequestTimes(exchange: Exchange, words: MessageDetailsWords): string {
  const { phase, lost, reply, sentAt, arrivesAt } = exchange;
  const isLost = reply === null && (phase === 'silent' || (phase === 'request' && lost));
  if (isLost) return words.sentLost(sentAt);
  return words.sent(sentAt, arrivesAt, phase !== 'request');
}

export function describeMissingReply(
  { exchange: { reply, phase }, status }: ExchangeStatus,
  words: MessageDetailsWords,
): string {
  if (reply?.failure) return words.failures[reply.failure];
  if (status === 'over') return words.failures['timed-out'];
  return phase === 'served' ? words.processing : words.waiting;
}

function ReplySection({ progress }: ProgressProps) {
  const words = useMessageInspectorWords();
  const { reply, phase, lost } = progress.exchange;
  const isOver = progress.status === 'over';
  if (reply?.body == null) return <p className="note">{describeMissingReply(progress, words)}</p>;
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
      <BodyJson body={reply.body} />
    </>
  );
}
