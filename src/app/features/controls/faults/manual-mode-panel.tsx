import { useMemo } from 'react';
import type { ExpirableTimer } from '../../../../core/simulation/next-event-choices.js';
import type { Exchange } from '../../../../core/simulation/exchange.js';
import { messageKeyOf } from '../../../../teaching/explain/message-flights.js';
import { useApp, useWords, useAppState } from '../../../ui/app-context.js';
import { termColorClass } from '../../../ui/formatting.js';
import { termForMessageColor } from '../../../diagrams/stage/messages/draw-message-shapes.js';
import { messageVerbPhrase } from '../../../diagrams/message-text/message-descriptions.js';
import {
  senderAndReceiver,
  messageLabelOf,
} from '../../../diagrams/message-text/message-labels.js';
import { remainingTimerMs } from '../../../diagrams/stage/timer-display.js';
import { useHighlightOnHoverProps } from '../../../ui/use-pointed-name.js';
import { deliverMessages } from './deliver-messages.js';
import { describeCarriedEntries } from './describe-carried-entries.js';
import { listOrderedChoices } from '../../../../teaching/explain/ordered-choices.js';
import { useFaultWords } from './words.js';
import { shownExchangeOf } from '../../../../core/history/placeholder-command.js';
import { useInitialDisks } from '../../../ui/use-shown-values.js';

/** Lists the messages and timers that could come next, so that the user can pick the next event. */
export function ManualModePanel() {
  const words = useFaultWords().hand;
  const { raftarium } = useApp();
  const { dropAll } = useWords().messages;
  // Read the playhead, because the state's moment lags behind it while a delivered message travels.
  const world = useAppState(() => raftarium.playhead().moment.world);
  const showsHints = useAppState(() => raftarium.playhead().moment.deliveries.length === 0);
  const { messages, timers } = useMemo(() => listOrderedChoices(world), [world]);
  return (
    <section className="manual-mode-panel" aria-label={words.title}>
      <header className="row">
        <div className="timer-buttons line" role="group" aria-label={words.timers}>
          <span className="note">{words.runOut}</span>
          {timers.map((choice) => (
            <TimerButton key={`${choice.node} ${choice.kind}`} choice={choice} />
          ))}
        </div>
        <div className="all-buttons line">
          <button
            className="compact"
            type="button"
            disabled={messages.length === 0}
            data-acts
            onClick={() => deliverMessages(raftarium, messages)}
          >
            {words.deliverAll}
          </button>
          <button
            className="compact"
            type="button"
            disabled={messages.length === 0}
            data-acts
            onClick={() =>
              raftarium.dispatchAll(messages.map(({ id }) => ({ do: 'drop', exchange: id })))
            }
          >
            {dropAll}
          </button>
        </div>
      </header>
      <ul aria-label={words.messages}>
        {messages.map((exchange) => (
          <MessageItem key={messageKeyOf(exchange)} exchange={exchange} />
        ))}
      </ul>
      {messages.length === 0 && <p className="note">{words.noMessages}</p>}
      {timers.length === 0 && <p className="note">{words.noTimers}</p>}
      {showsHints && world.cuts.length > 0 && <p className="note">{words.lostOnCutLinks}</p>}
      {showsHints && <p className="note">{words.note}</p>}
    </section>
  );
}

/**
 * A message with its buttons. They have no `data-acts`, because the next message takes their place. A quick second
 * click would otherwise start on a button that is gone by its end.
 */
function MessageItem({ exchange }: { readonly exchange: Exchange }) {
  const words = useFaultWords().hand;
  const pageWords = useWords();
  const { raftarium } = useApp();
  const name = useMemo(() => ({ kind: 'message', exchange: exchange.id }) as const, [exchange.id]);
  const highlightProps = useHighlightOnHoverProps(name);
  const [from, to] = senderAndReceiver(exchange);
  // A failed connection is not a message from the other server, so it has no term.
  const hasFailed = exchange.reply?.failure != null;
  const term = hasFailed ? 0 : termForMessageColor(exchange);
  const termName = term === 0 ? '' : pageWords.term(term);
  const verb = describeCarriedEntries(exchange, words) ?? messageVerbPhrase(exchange, pageWords);
  const description = [`${from} → ${to}`, verb, termName].filter(Boolean).join(', ');
  // Omit details that the description already has, such as the term or the kind of message.
  const { http, meaning } = messageLabelOf(shownExchangeOf(exchange, useInitialDisks()), pageWords);
  const details = hasFailed
    ? [http]
    : meaning.split(' · ').filter((part) => !description.includes(part));
  function inspect(): void {
    raftarium.select({ kind: 'message', exchange, hasEnded: false });
    raftarium.openTemporaryTab('inspect');
  }
  return (
    <li {...highlightProps}>
      <button type="button" className="list-button" title={words.inspect} onClick={inspect}>
        <b translate="no">
          {from} → {to}
        </b>{' '}
        {term > 0 && <b className={`message-term ${termColorClass(term)}`}>{termName}</b>} {verb}{' '}
        <small className="note">{details.join(' · ')}</small>
      </button>
      <button
        className="compact"
        type="button"
        aria-label={words.deliverThis(description)}
        onClick={() => deliverMessages(raftarium, [exchange])}
      >
        {words.deliver}
      </button>
      <button
        className="compact"
        type="button"
        aria-label={words.dropThis(description)}
        onClick={() => raftarium.dispatch({ do: 'drop', exchange: exchange.id })}
      >
        {words.drop}
      </button>
    </li>
  );
}

function TimerButton({ choice }: { readonly choice: ExpirableTimer }) {
  const words = useFaultWords().hand;
  const { raftarium } = useApp();
  const { node, kind, timer, command } = choice;
  return (
    <button
      className="compact"
      type="button"
      aria-label={words.runOutThis(node, words.kinds[kind])}
      title={`${words.kinds[kind]} · ${words.left(remainingTimerMs(timer, raftarium.playhead().time))}`}
      data-acts
      onClick={() => raftarium.dispatch(command)}
    >
      <span translate="no">{node}</span>
      {kind !== 'election' && ` ${words.shortKinds[kind]}`}
    </button>
  );
}
