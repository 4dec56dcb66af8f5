/*
 * Finds what a wrong step's title must add so that it names the mistake. For example, "S3 votes for S2 in term 1" sounds
 * legal until it goes on with "although it has voted for S1". "S3 forgets that it voted for S1" is plainly wrong, and only
 * needs its occasion: "as it crashes".
 */
import { configurationOf } from '../../core/raft/node.js';
import type { DeviationFact, ServerBehaviour } from '../../core/simulation/deviation-fact.js';
import type { Exchange } from '../../core/simulation/exchange.js';
import type { Fact } from '../../core/simulation/facts.js';
import { findServer, type World } from '../../core/simulation/world.js';
import { because } from './reason.js';

export type WrongStepContext = NonNullable<ReturnType<typeof findWrongStepContext>>;

/** `world` is the one after the deviation's event. Returns null if the deviation speaks for itself. */
export function findWrongStepContext(deviation: DeviationFact, world: World) {
  const own = world.event.facts.filter((fact) => 'node' in fact && fact.node === deviation.node);
  const contexts = [
    ...own.map((fact) => flawOf(fact, deviation, findDeliveredExchange(world))),
    skippedRuleOf(deviation, world),
    ...(SIDE_EFFECTS.has(deviation.actual.does) ? listOccasions(own) : []),
  ];
  return contexts.find((context) => !!context) ?? null;
}

/** Returns the exchange of an event's message. A world does not keep one that was delivered by hand. */
export const findDeliveredExchange = ({ event }: World): Exchange | null =>
  event.kind === 'message' ? event.exchange : null;

/** Says which check a decision should have failed. */
function flawOf(fact: Fact, { actual, correct }: DeviationFact, exchange: Exchange | null) {
  const { does } = actual;
  switch (fact.kind) {
    case 'election-started':
      return does === 'campaign' && fact.term === fact.before && because('without-new-term');
    case 'vote-granted':
      return does === 'vote' && fact.despite && because(`although-${fact.despite}`, fact);
    case 'vote-refused':
      return does === 'deny-vote' && fact.reason === 'not-a-voter' && because('as-non-voter');
    case 'vote-counted':
      if ((does !== 'win' && does !== 'count-votes') || !fact.despite) return null;
      return fact.despite === 'twice'
        ? because('by-counting-twice', fact)
        : because('by-old-vote', fact.despite);
    case 'pre-vote-counted':
      return (does === 'win' || does === 'count-votes') && fact.despite && because('by-pre-vote');
    case 'became-leader':
      return does === 'win' && fact.despite === 'too-few' && because('without-majority');
    case 'append-accepted':
      if (does === 'accept' && fact.despite === 'no-match') return because('although-no-match');
      return does === 'store' && fact.despite === 'stored-already' && because('after-duplicates');
    case 'entries-deleted':
      return does === 'delete' && fact.despite && because(`although-${fact.despite}`);
    case 'entry-stored':
      // A leader checks the commit rule for every new entry, and the user must still learn of the entry.
      if (correct.does === 'commit' && does !== 'commit') return because('stores-but', fact);
      return does === 'store' && fact.despite && because(`although-${fact.despite}`);
    case 'append-acknowledged':
      if (does !== 'count-copies' || !fact.despite) return null;
      if (typeof fact.despite === 'object')
        return fact.despite.vouched < actual.index && because('although-unconfirmed');
      if (fact.despite === 'refused') return because('although-refused', fact);
      return exchange?.path === '/append_entries'
        ? because('by-reply-from', { term: exchange.request.term })
        : because('by-old-reply');
    case 'committed':
      if (does !== 'commit' || !fact.despite) return null;
      return because(fact.despite === 'too-few' ? 'without-majority' : 'although-earlier-term');
    case 'commit-learned':
      return does === 'commit' && fact.despite && because('although-unconfirmed');
    case 'timeout-now-sent':
      return does === 'send-timeout-now' && fact.despite && because('although-behind', fact);
    default:
      return null;
  }
}

/** Says what a server has overlooked, if no fact reports it. What correct Raft does instead gives it away. */
function skippedRuleOf({ node, actual, correct }: DeviationFact, world: World) {
  const { does } = actual;
  const server = findServer(world, node);
  const isVoter = !server || configurationOf(server.node).voters.flat().includes(node);
  const term = findReplyTerm(world) ?? 0;
  const staysBehind = correct.does === 'step-down' || correct.does === 'adopt-term';
  if (staysBehind && server && term > server.node.currentTerm)
    return because('although-higher-term', { term });
  if ((does === 'set-timer' && correct.does === 'run-no-timer') || does === 'campaign')
    return !isVoter && because('although-non-voter');
  if (does !== 'resend' || !world.event.facts.some(({ kind }) => kind === 'next-index-lowered'))
    return null;
  const confirmed = server?.node.leadership?.matchIndex[actual.peer] ?? 0;
  return actual.index <= confirmed && because('although-confirmed', actual);
}

function findReplyTerm(world: World): number | undefined {
  const exchange = findDeliveredExchange(world);
  return exchange?.path === '/request' ? undefined : exchange?.reply?.body?.term;
}

/** What a server does in passing, while its event is about something else. */
const SIDE_EFFECTS: ReadonlySet<ServerBehaviour['does']> = new Set([
  'lose-term',
  'adopt-term',
  'lose',
  'forget-vote',
  'delete',
  'remember-copies',
  'report-match',
  'hint',
  'give-no-hint',
  'send-entries',
  'hold-value',
  'lack-value',
  'record-no-request',
  'set-timer',
  'keep-timer',
  'set-heartbeat',
  'track-no-contact',
  'assume-no-leader',
] as const);

/** Lists what a server was doing, with the most telling occasion first. */
function listOccasions(facts: readonly Fact[]) {
  const find = <Kind extends Fact['kind']>(kind: Kind) =>
    facts.find((fact): fact is Extract<Fact, { kind: Kind }> => fact.kind === kind);
  const [denied, preVote] = [find('vote-refused'), find('pre-vote-granted')];
  const [refused, accepted] = [find('append-refused'), find('append-accepted')];
  const stepsDown =
    (find('term-adopted')?.role ?? 'follower') !== 'follower' ||
    find('leader-recognised')?.rule === 'candidates-3';
  return [
    find('killed') && because('as-it-crashes'),
    find('restarted') && because('as-it-restarts'),
    find('became-leader') && because('as-it-wins'),
    find('election-started') && because('as-it-campaigns'),
    find('snapshot-installed') && because('as-it-installs'),
    stepsDown && because('as-it-steps-down'),
    denied && because('as-it-denies', denied),
    preVote && because('as-it-supports', preVote),
    refused && because('as-it-rejects', refused),
    accepted && because(accepted.entries === 0 ? 'as-it-hears' : 'as-it-accepts', accepted),
  ];
}
