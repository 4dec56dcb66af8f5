/* Claims about the reasons that combine several facts of an event, or that look at the run before it. */
import { commitsOwnEntry, countsCopies } from './commits.js';
import { findServer } from '../../../src/core/simulation/world.js';
import type { Phrase } from '../../../src/i18n/phrases.js';
import type { Claim } from '../claims.js';
import { endedCalls } from '../client-calls.js';
import {
  hasRemainingMajority,
  idsIn,
  reachesMajority,
  losesReplies,
  sendsToMajority,
} from '../outcomes.js';
import { configurationIn, entryIn, isQuorum, termIn } from '../paper-rules.js';
import { claim } from '../phrase-claims.js';
import type { Scene } from '../scene.js';
import { isShortFormOf } from './replication.js';

type About = { readonly node: string };

const appendRequest = (scene: Scene) => scene.received('/append_entries', 'request')!.request;

const startsCampaign = ({ was, is }: Scene, { node }: About) =>
  is(node).votedFor === node && is(node).currentTerm > was(node).currentTerm;

const isUp = ({ processIs }: Scene, id: string) => processIs(id).status === 'up';

/** The conditions for the parts of a sentence that says why a majority is missing. */
function hasCauses(scene: Scene, item: Phrase | string, node = ''): boolean {
  if (typeof item === 'string') return false;
  const { cuts } = scene.after;
  const { nodes = [], ...parts } = item.values as { nodes?: string[] };
  switch (item.text) {
    case 'cause-down':
      return nodes.every((id) => scene.processIs(id).status === 'down');
    case 'cause-frozen':
      return nodes.every((id) => scene.processIs(id).status === 'paused');
    case 'cause-cut-off':
      return nodes.every((id) => cuts.includes(`${node}>${id}`) && cuts.includes(`${id}>${node}`));
    case 'cause-unreached':
      return nodes.every((id) => cuts.includes(`${node}>${id}`));
    case 'cause-links':
      return cuts.some((cut) => cut.split('>').every((id) => isUp(scene, id)));
    default:
      return Object.values(parts).every((part) => hasCauses(scene, part as Phrase, node));
  }
}

const overwritesUncommitted = (
  scene: Scene,
  { index, fromTerm }: { readonly index: number; readonly fromTerm: number },
): boolean =>
  !scene.isCommitted(index, fromTerm) &&
  termIn(scene.was(scene.titleNode).log, index) === fromTerm &&
  appendRequest(scene).entries[index - appendRequest(scene).prevLogIndex - 1]?.term !== fromTerm;

const canAnyLead = (scene: Scene) =>
  idsIn(scene).some(
    (id) => reachesMajority(scene, id) && configurationIn(scene.is(id)).voters.flat().includes(id),
  );

/** Steps and playback share these. */
export const obstacleClaims: readonly Claim[] = [
  claim(
    'in-minority',
    (scene, { node, causes }) => !sendsToMajority(scene, node) && hasCauses(scene, causes, node),
  ),
  claim(
    'hears-minority',
    (scene, { node, unheard }) =>
      losesReplies(scene, node) &&
      unheard.every((id) => scene.after.cuts.includes(`${id}>${node}`)),
  ),
];

export const stepClaims: readonly Claim[] = [
  ...obstacleClaims,
  claim('majority-ends', (scene) => !canAnyLead(scene)),
  claim('all-in-minority', (scene, { causes }) => !canAnyLead(scene) && hasCauses(scene, causes)),
  claim('request-at-frozen', ({ processIs }, { node }) => processIs(node).status === 'paused'),
  claim('candidate-rule', (scene) => startsCampaign(scene, { node: scene.titleNode })),
  claim(
    'timer-was-forced',
    (scene, values) =>
      scene.command('time-out')?.node === values.node && startsCampaign(scene, values),
  ),
  claim(
    'empty-log-is-behind',
    (scene, { node }) =>
      (scene.received('/request_vote', 'request') ?? scene.received('/pre_vote', 'request'))
        ?.request.lastLogIndex === 0 && scene.is(node).log.length > 0,
  ),
  claim('all-have-voted', ({ was, input }, { nodes, term }) =>
    nodes.every(
      (id) => was(id).currentTerm === term && (was(id).votedFor ?? input?.from) !== input?.from,
    ),
  ),
  claim('majority-is-unique', (scene, { node, term }) => {
    const voters = idsIn(scene).filter(
      (id) => id === node || scene.history.votesOf(id, term).includes(node),
    );
    return (
      isQuorum(configurationIn(scene.is(node)), voters) &&
      voters.every(
        (id) => !scene.history.hasLostDisk(id) && scene.history.votesOf(id, term).length <= 1,
      )
    );
  }),
  claim('appends-no-op', ({ is }, { node, index }) => entryIn(is(node).log, index)?.command === ''),
  claim('clause-replaces', (scene, { old, next }) => {
    const [was, is] = [scene.was(scene.titleNode).log, scene.is(scene.titleNode).log];
    return (
      isShortFormOf(was.last()!.command, old) &&
      isShortFormOf(entryIn(is, was.length)?.command ?? '', next)
    );
  }),
  claim('clause-votes-in-term', (scene, { candidate, term }) => {
    const { votedFor, currentTerm } = scene.is(scene.titleNode);
    return votedFor === candidate && currentTerm === term;
  }),
  claim(
    'clause-refuses-in-term',
    (scene, { candidate, term }) =>
      scene.received('/request_vote', 'request')?.request.term === term &&
      scene.is(scene.titleNode).votedFor !== candidate,
  ),
  claim('overwrites-uncommitted', overwritesUncommitted),
  claim('overwritten-too', (scene, values) => {
    const hasDeleted = (id: string): boolean => {
      const terms = scene.history.logsOf(id).map((log) => termIn(log, values.index));
      return terms.some((term, i) => terms[i - 1] === values.fromTerm && term !== values.fromTerm);
    };
    return (
      overwritesUncommitted(scene, values) &&
      values.others.every((id) => id !== scene.titleNode && hasDeleted(id))
    );
  }),
  claim('awaits-copies', ({ is }, { leader, from }) => is(leader).commitIndex < from),
  claim('counted-copies', countsCopies),
  claim(
    'commits-and-answers',
    (scene, values) =>
      commitsOwnEntry(scene, values) &&
      endedCalls(scene).length +
        Number(
          scene.after.exchanges.some(({ path, phase }) => path === '/request' && phase === 'reply'),
        ) >
        0,
  ),
  claim('is-own-majority', (scene, { node }) =>
    scene.configurations(node).some((voters) => isQuorum(voters, [node])),
  ),
  claim('followers-learn-rule', (scene, { node }: Partial<About>) =>
    scene.sentBy(node!, '/append_entries').some(({ request }) => request.leaderCommit > 0),
  ),
  claim(
    'returns-wiped',
    ({ is, history }, { node }) =>
      history.hasLostDisk(node) && is(node).log.length === 0 && is(node).votedFor === null,
  ),
  claim(
    'leader-lost',
    ({ was, processIs }, { node }) =>
      was(node).leadership !== null && processIs(node).status === 'down',
  ),
  claim('cut-loses-messages', ({ after }) => after.cuts.length > 0 || after.servers.length === 1),
  claim('crashed-too', (scene, values) => {
    const stops = scene.history.changes.stops.filter(({ after }) => after.time === scene.now);
    const hasCrashed = (id: string): boolean =>
      stops.some((one) => one.id === id) && scene.processIs(id).status === 'down';
    return values.others.every(hasCrashed) && hasRemainingMajority(scene, values);
  }),
  claim('restarted-too', ({ history, now, was, is, processWas }, { node, others }) => {
    const commands = history.changes.commands.filter(({ after }) => after.time === now);
    const hasRestarted = (id: string): boolean =>
      commands.some(
        ({ before, after }) =>
          findServer(before, id)?.status === 'down' && findServer(after, id)?.status === 'up',
      );
    const { currentTerm, votedFor, log, leadership, candidacy } = is(node);
    return (
      others.every(hasRestarted) &&
      processWas(node).status === 'down' &&
      (leadership ?? candidacy) === null &&
      currentTerm === was(node).currentTerm &&
      votedFor === was(node).votedFor &&
      log.length === was(node).log.length
    );
  }),
  claim('has-rivals', ({ is }, { others, term }) =>
    others.every((id) => is(id).currentTerm === term && is(id).votedFor === id),
  ),
  claim(
    'won-unseen-election',
    ({ history, is }, { node, term, others }) =>
      is(node).votedFor === node &&
      others.every((id) => history.votesOf(id, term).includes(node)) &&
      isQuorum(configurationIn(is(node)), [node, ...others]),
  ),
  claim('commits-unseen-write', (scene, values) => {
    const entry = entryIn(scene.was(values.node).log, values.to);
    return (
      commitsOwnEntry(scene, values) && (!entry || isShortFormOf(entry.command, values.command))
    );
  }),
  claim(
    'search-ended',
    (scene, { leader, follower, from, to }) =>
      appendRequest(scene).prevLogIndex + 1 === to &&
      from > to &&
      scene.input?.to === follower &&
      (scene.history.changes.has('was rejected', leader) ||
        scene.is(leader).leadership === null ||
        scene.history.leadersOf(scene.is(leader).currentTerm).includes(leader)),
  ),
  claim('timed-out-repeatedly', ({ history, is }, { node, from, to, count }) => {
    const terms = history.changes.elections
      .filter(({ id }) => id === node)
      .map(({ after }) => findServer(after, node)!.node.currentTerm);
    const expected = Array.from({ length: count }, (_, i) => from + 1 + i);
    return is(node).currentTerm === to && String(terms.slice(-count)) === String(expected);
  }),
];
