import type { Situation } from '../../../teaching/explain/situation-types.js';
import { situationOf } from '../../../teaching/explain/situation.js';
import type { Moment } from '../../../core/history/moment.js';
import { headlineOf, weightOf } from '../../../core/history/fact-priority.js';
import type { Messages } from '../../../i18n/en/messages.js';
import { tell, tellSituation, tellViolation } from '../../../i18n/facts.js';
import { RULES } from '../../../core/raft/facts.js';
import type { NodeId } from '../../../core/raft/node.js';
import { hasCommitted } from '../../../core/safety/safety.js';
import type { Fact } from '../../../core/simulation/facts.js';
import type { State } from '../../store/state.js';

/** Without a running majority, only events of at least this priority replace the description of the situation. */
const DESPITE = 8;

export interface Saying {
  readonly title: string;
  readonly why?: string;
  readonly section?: string;
}

/** The headline of a paused run. A routine heartbeat only counts for users who step through every event. */
export function sayingAt(
  { moment, preferences }: Pick<State, 'moment' | 'preferences'>,
  words: Messages,
): Saying {
  return sayingOf(moment, words, preferences.everyEvent ? moment.world.event.facts : undefined);
}

/** The headline for the facts of an event, and its reason. Without any, it describes the current situation. */
export function sayingOf(
  moment: Moment,
  words: Messages,
  told: readonly Fact[] = newsOf(moment),
): Saying {
  const violation = moment.safety.violations.at(-1);
  if (violation?.event === moment.world.events && violation !== undefined) {
    return tellViolation(words.facts, violation);
  }
  const news = headlineOf(told) ?? told.at(-1) ?? null;
  const situation = situationOf(moment.world, (index, entry) =>
    hasCommitted(moment.safety, index, entry),
  );
  const hopeless =
    situation.kind === 'no-majority' || ('down' in situation && situation.down.length > 0);
  if (news === null || (hopeless && weightOf(news) < DESPITE)) {
    return situationSentence(situation, words);
  }
  const section = 'rule' in news ? RULES[news.rule] : undefined;
  // For an event without a sentence, such as the reply to a heartbeat, the situation is described.
  const said = tell(words.facts, news);
  const others = othersLike(news, told);
  const title = others.length === 0 ? said.title : words.headline.several(said.title, others);
  const standing = tellSituation(words.facts, situation).title;
  // The reason only applies to the first node.
  const why = others.length === 0 ? (said.why ?? standing) : standing;
  const forced =
    news.kind.endsWith('-started') && told.find(({ kind }) => kind === 'timed-out-by-hand');
  // The client's reply is less important than the commit, but belongs to it.
  const answer = told.find((fact) => fact.kind === 'client-answered' && fact !== news);
  const reasons = [forced ? tell(words.facts, forced).title : why];
  const noOp = told.find((fact) => fact.kind === 'entry-stored' && fact.rule === 'no-op');
  if (noOp && news.kind === 'became-leader') reasons.push(tell(words.facts, noOp).title);
  // The vote that makes an election fail also states that result.
  if (situation.kind === 'split' && news.kind.startsWith('vote-'))
    reasons.unshift(tellSituation(words.facts, situation).title);
  if (answer !== undefined) reasons.unshift(tell(words.facts, answer).title);
  return {
    title,
    why: reasons.reduce((before, next) => `${closed(before)} ${next}`).trim(),
    ...(section === undefined ? {} : { section }),
  };
}

/** A Chinese headline has no full stop, but needs one among other sentences. */
const closed = (text: string) => (/\p{sc=Han}[^。]*$/u.test(text) ? `${text}。` : text);

/** The facts of the last event, if it is more than a routine heartbeat. */
export function newsOf({ world: { event } }: Moment): readonly Fact[] {
  return headlineOf(event.facts) === null ? [] : event.facts;
}

/** The other nodes with the same fact, for example after a command that restarts several. */
function othersLike(news: Fact, told: readonly Fact[]): readonly NodeId[] {
  const nodes = told.flatMap((fact) =>
    fact.kind === news.kind && 'node' in fact && fact.node !== null ? [fact.node] : [],
  );
  return [...new Set(nodes)].filter((node) => !('node' in news && node === news.node));
}

/** The section of the paper for each situation. */
const SECTIONS: Readonly<Partial<Record<Situation['kind'], string>>> = {
  replicating: '§5.3',
  withheld: '§5.4.2',
  'no-majority': '',
};

function situationSentence(situation: Situation, words: Messages): Saying {
  const section =
    'rule' in situation ? RULES[situation.rule] : (SECTIONS[situation.kind] ?? '§5.2');
  return { ...tellSituation(words.facts, situation), ...(section !== '' && { section }) };
}
