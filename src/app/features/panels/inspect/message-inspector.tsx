import type { Exchange } from '../../../../core/simulation/exchange.js';
import { toMessageRef } from '../../../../core/simulation/world-draft.js';
import { formatFactTitle } from '../../../../i18n/format-headlines.js';
import type { ExchangeStatus } from '../../../../teaching/explain/exchange-status.js';
import { useWords } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { DetailsToggle, useShowsDetails } from './details-toggle.js';
import { describeMissingReply, MessageDetails } from './message-details.js';
import { MessageFields } from './message-fields.js';
import { useExchangeStatus, useMessageInspectorWords } from './use-exchange-status.js';

/** A request or a reply field by field, and below it the other half of the exchange. */
export function MessageInspector({
  exchange,
  isReply,
}: {
  readonly exchange: Exchange;
  readonly isReply: boolean;
}): Markup {
  const words = useMessageInspectorWords();
  const progress = useExchangeStatus(exchange);
  const showsDetails = useShowsDetails();
  const { from, to, path, reply } = progress.exchange;
  const hasReply = reply?.body != null && !isUnsent(progress);
  const isReplyFirst = isReply && hasReply && !showsDetails;
  return (
    <>
      <header className="spread">
        <h2 translate="no">
          {isReplyFirst ? `${words.reply} ${to} → ${from}` : `${from} → ${to}`} <code>{path}</code>
        </h2>
        <DetailsToggle />
      </header>
      {showsDetails ? (
        <MessageDetails progress={progress} />
      ) : (
        <>
          <MessageFields progress={progress} isReply={isReplyFirst} />
          <div className="other-half">
            {hasReply && (
              <>
                <h3>{isReplyFirst ? words.inReplyTo : words.reply}</h3>
                <MessageFields progress={progress} isReply={!isReplyFirst} isBrief />
              </>
            )}
            <DeliveryNote progress={progress} />
          </div>
        </>
      )}
    </>
  );
}

/**
 * Returns true if a message has been neither sent nor received. Both are checked, because a recording can contain only
 * its arrival.
 */
const isUnsent = ({ status, received, heard }: ExchangeStatus): boolean =>
  status === 'not-sent' && received === null && heard === null;

/** Says why there is no reply, or why it will not arrive. */
function DeliveryNote({ progress }: { readonly progress: ExchangeStatus }): Markup {
  const words = useMessageInspectorWords();
  const { facts } = useWords();
  const { exchange, status, received } = progress;
  if (isUnsent(progress)) return <p>{words.notSent}</p>;
  if (exchange.lost !== null) {
    const loss = { kind: 'message-lost', loss: exchange.lost, ...toMessageRef(exchange) } as const;
    return <p>{formatFactTitle(facts, loss)}</p>;
  }
  if (exchange.reply?.body != null) return null;
  const isUnderWay = received === null && status === 'open' && exchange.phase === 'request';
  return <p>{isUnderWay ? words.underWay(exchange.to) : describeMissingReply(progress, words)}</p>;
}
