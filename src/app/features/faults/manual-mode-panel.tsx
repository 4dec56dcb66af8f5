import {
  listNextEventChoices,
  type ExpirableTimer,
} from '../../../core/simulation/next-event-choices.js';
import type { Exchange } from '../../../core/simulation/exchange.js';
import { useApp, useWords, useAppState } from '../../ui/app-context.js';
import { termColorClass } from '../../ui/formatting.js';
import { termForMessageColor } from '../../diagrams/stage/messages/draw-message-shapes.js';
import { messageVerbPhrase } from '../../diagrams/stage/messages/message-descriptions.js';
import { senderAndReceiver, messageLabelOf } from '../../diagrams/stage/messages/message-labels.js';
import { remainingTimerMs } from '../../diagrams/stage/timer-display.js';
import { useFaultWords } from './words.js';

/** Lists the messages and timers that could come next, so that the user can pick the next event. */
export function ManualModePanel() {
  const words = useFaultWords().hand;
  const { raftarium } = useApp();
  const { dropAll } = useWords().messages;
  const world = useAppState((state) => state.moment.world);
  const { messages, timers } = listNextEventChoices(world);
  return (
    <section className="manual-mode-panel" aria-label={words.title} ref={scrollPanelToTop}>
      <header className="spread">
        <div>
          <h3 className="subheading">{words.messages}</h3>
          <p className="note">{words.note}</p>
        </div>
        <button
          className="compact"
          type="button"
          disabled={messages.length === 0}
          onClick={() =>
            raftarium.dispatchAll(messages.map(({ id }) => ({ do: 'drop', exchange: id })))
          }
        >
          {dropAll}
        </button>
      </header>
      {messages.length === 0 && <p className="note">{words.noMessages}</p>}
      {world.cuts.length > 0 && <p className="note">{words.lostOnCutLinks}</p>}
      <ul>
        {messages.map((exchange) => (
          <MessageItem key={exchange.id} exchange={exchange} />
        ))}
      </ul>
      <h3 className="subheading">{words.timers}</h3>
      {timers.length === 0 && <p className="note">{words.noTimers}</p>}
      <ul>
        {timers.map((choice) => (
          <TimerItem
            key={`${choice.node} ${choice.kind}`}
            choice={choice}
            now={raftarium.playhead().time}
          />
        ))}
      </ul>
    </section>
  );
}

/** Scrolls the panel to the top, because the Story list that was there before leaves it scrolled to the bottom. */
function scrollPanelToTop(list: Element | null): void {
  list?.closest('.panel')?.scrollTo(0, 0);
}

function MessageItem({ exchange }: { readonly exchange: Exchange }) {
  const words = useFaultWords().hand;
  const pageWords = useWords();
  const { raftarium } = useApp();
  const [from, to] = senderAndReceiver(exchange);
  // A failed connection is not a message from the other server, so it has no term.
  const hasFailed = exchange.reply?.failure != null;
  const term = hasFailed ? 0 : termForMessageColor(exchange);
  const termName = term === 0 ? '' : pageWords.term(term);
  const description = [`${from} → ${to}`, messageVerbPhrase(exchange, pageWords), termName]
    .filter(Boolean)
    .join(', ');
  // Omit details that the description already has, such as the term or the kind of message.
  const { http, meaning } = messageLabelOf(exchange, pageWords);
  const details = hasFailed
    ? [http]
    : meaning.split(' · ').filter((part) => !description.includes(part));
  return (
    <li>
      <span>
        <b translate="no">
          {from} → {to}
        </b>{' '}
        {term > 0 && <b className={`message-term ${termColorClass(term)}`}>{termName}</b>}{' '}
        {messageVerbPhrase(exchange, pageWords)}{' '}
        <small className="note">{details.join(' · ')}</small>
      </span>
      <button
        className="compact"
        type="button"
        aria-label={words.deliverThis(description)}
        onClick={() => raftarium.dispatch({ do: 'deliver', exchange: exchange.id })}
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

function TimerItem({ choice, now }: { readonly choice: ExpirableTimer; readonly now: number }) {
  const words = useFaultWords().hand;
  const { raftarium } = useApp();
  const kind = words.kinds[choice.kind];
  return (
    <li>
      <span>
        <b translate="no">{choice.node}</b> {kind}{' '}
        <small className="note">{words.left(remainingTimerMs(choice.timer, now))}</small>
      </span>
      <button
        className="compact"
        type="button"
        aria-label={words.runOutThis(choice.node, kind)}
        onClick={() => raftarium.dispatch(choice.command)}
      >
        {words.runOut}
      </button>
    </li>
  );
}
