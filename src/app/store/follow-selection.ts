import type { Moment } from '../../core/history/moment.js';
import { beginsCluster } from '../../core/simulation/world.js';
import type { Selection, State } from './state.js';

type Following = Pick<State, 'selection' | 'asked' | 'explained'>;

/** Updates the selected message, the user's request and the highlighted causes after one more event. */
export function follow(state: Following, moment: Moment): Following {
  const { world } = moment;
  const { selection, explained } = state;
  const isOver = explained !== null && world.events > explained.effect;
  return {
    selection: selection?.kind === 'message' ? seenAt(moment, selection) : selection,
    asked: answeredIn(moment, state.asked),
    explained: isOver ? null : explained,
  };
}

function answeredIn({ world }: Moment, asked: State['asked']): State['asked'] {
  if (beginsCluster(world)) return null;
  if (asked?.answer !== null) return asked;
  const answered = world.event.facts.find(
    (fact) => fact.kind === 'client-answered' && fact.call === asked.call,
  );
  return answered?.kind === 'client-answered' ? { ...asked, answer: answered.answer } : asked;
}

type Message = Extract<Selection, { kind: 'message' }>;

/** The selection has ended once the message is no longer in flight. */
export function seenAt({ world }: Moment, selection: Message): Message {
  const now = world.exchanges.find(({ id }) => id === selection.exchange.id);
  if (now === undefined) return selection.over ? selection : { ...selection, over: true };
  return now === selection.exchange && !selection.over
    ? selection
    : { ...selection, exchange: now, over: false };
}
