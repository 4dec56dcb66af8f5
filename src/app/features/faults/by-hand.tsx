import { choicesOf, type TimerChoice } from '../../../core/simulation/choices.js';
import type { Exchange } from '../../../core/simulation/exchange.js';
import { useApp, useMessages, useSlice } from '../../ui/app-context.js';
import { wordOf } from '../../diagrams/stage/message-verbs.js';
import { endsOf, labelOf } from '../../diagrams/stage/message-words.js';
import { msLeft } from '../../diagrams/stage/timers.js';
import { useFaultWords } from './words.js';

/** Lists the messages and timers that could come next, so that the user can pick the next event. */
export function HandPanel() {
  const words = useFaultWords().hand;
  const { raftarium } = useApp();
  const world = useSlice((state) => state.moment.world);
  const { messages, timers } = choicesOf(world);
  return (
    <section className="hand-panel" aria-label={words.title}>
      <header>
        <h2>{words.title}</h2>
        <button type="button" onClick={() => raftarium.hold(null)}>
          {words.leave}
        </button>
      </header>
      <p className="note">{words.note}</p>
      <h3>{words.messages}</h3>
      {messages.length === 0 && <p className="note">{words.noMessages}</p>}
      <ul>
        {messages.map((exchange) => (
          <MessageChoice key={exchange.id} exchange={exchange} />
        ))}
      </ul>
      <h3>{words.timers}</h3>
      {timers.length === 0 && <p className="note">{words.noTimers}</p>}
      <ul>
        {timers.map((choice) => (
          <TimerLine
            key={`${choice.node} ${choice.kind}`}
            choice={choice}
            now={raftarium.playhead().time}
          />
        ))}
      </ul>
    </section>
  );
}

function MessageChoice({ exchange }: { readonly exchange: Exchange }) {
  const words = useFaultWords().hand;
  const page = useMessages();
  const { raftarium } = useApp();
  const [from, to] = endsOf(exchange);
  const what = `${from} → ${to}, ${wordOf(exchange, page)}`;
  return (
    <li>
      <span>
        <b>
          {from} → {to}
        </b>{' '}
        {wordOf(exchange, page)} <small>{labelOf(exchange, page).meaning}</small>
      </span>
      <button
        type="button"
        aria-label={words.deliverThis(what)}
        onClick={() => raftarium.dispatch({ do: 'deliver', exchange: exchange.id })}
      >
        {words.deliver}
      </button>
      <button
        type="button"
        aria-label={words.dropThis(what)}
        onClick={() => raftarium.dispatch({ do: 'drop', exchange: exchange.id })}
      >
        {words.drop}
      </button>
    </li>
  );
}

function TimerLine({ choice, now }: { readonly choice: TimerChoice; readonly now: number }) {
  const words = useFaultWords().hand;
  const { raftarium } = useApp();
  const kind = words.kinds[choice.kind];
  return (
    <li>
      <span>
        <b>{choice.node}</b> {kind} <small>{words.left(msLeft(choice.timer, now))}</small>
      </span>
      <button
        type="button"
        aria-label={words.runOutThis(choice.node, kind)}
        onClick={() => raftarium.dispatch(choice.command)}
      >
        {words.runOut}
      </button>
    </li>
  );
}
