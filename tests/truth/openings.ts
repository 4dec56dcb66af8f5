import type { NodeId } from '../../src/core/raft/node.js';
import type { HeadlinePhrase } from '../../src/i18n/format-headlines.js';
import type { Claim } from './claims.js';
import { isShortFormOf } from './events/replication.js';
import { worldsAhead } from './election-causes.js';
import { canCommit, entriesOf, isConnected, leads, idsIn, reachesMajority } from './outcomes.js';
import { createPhraseClaimer } from './phrase-claims.js';
import type { Scene } from './scene.js';

const claim = createPhraseClaimer<HeadlinePhrase>();

/** A time in ms by which any election that an action causes has come. */
const LONG_MS = 10_000;

/** A question about the next leader needs a server that could win, and no leader that will simply stay. */
const isElectionOpen = (scene: Scene) => {
  const term = Math.max(...scene.after.servers.map(({ node }) => node.currentTerm));
  const stays = (id: NodeId) => leads(scene, id, term) && canCommit(scene, id);
  const isStillLeaderLater = (id: NodeId) => {
    for (const { servers } of worldsAhead(scene, LONG_MS))
      if (
        servers.some(({ node }) =>
          node.id === id
            ? node.leadership === null
            : node.leadership !== null && node.currentTerm > term,
        )
      )
        return false;
    return true;
  };
  // A bug can give a term two leaders.
  const leaders = idsIn(scene).filter((id) => leads(scene, id, term));
  return (
    idsIn(scene).some((id) => reachesMajority(scene, id)) &&
    (leaders.length === 0 || !leaders.every(stays) || !leaders.every(isStillLeaderLater))
  );
};

const uncommitted = ({ is }: Scene, id: NodeId) =>
  entriesOf(is(id).log).filter(({ index }) => index > is(id).commitIndex);

const lagsBehind = ({ is }: Scene, id: NodeId, leader: NodeId) =>
  is(id).log.length < is(leader).log.length ||
  entriesOf(is(leader).log).some(
    ({ index, term }) => is(id).log.has(index) && is(id).log.at(index).term !== term,
  );

export const canCatchUp = (scene: Scene, id: NodeId) =>
  idsIn(scene).some(
    (leader) =>
      leads(scene, leader) && isConnected(scene, leader, id) && lagsBehind(scene, id, leader),
  );

/** Each server has asked for votes since the last win, and one of them has done so three times. */
function keepFailing(
  { history }: Scene,
  { nodes }: { readonly nodes: readonly NodeId[] },
): boolean {
  const { attempts, attemptsSinceWin } = history.changes;
  const counts = nodes.map(
    (id) =>
      attempts.slice(attempts.length - attemptsSinceWin).filter((one) => one.id === id).length,
  );
  return Math.min(...counts) > 0 && Math.max(...counts) > 2;
}

/** The questions of episodes. One counts as true while it is undecided, and can still be decided. */
export const openingClaims: readonly Claim[] = [
  claim('who-is-elected', isElectionOpen),
  claim('who-takes-over', isElectionOpen),
  claim('who-leads', isElectionOpen),
  claim('can-survive', isElectionOpen),
  claim(
    'can-take-over',
    (scene, { to, leader }) => to !== leader && !leads(scene, to, scene.is(leader).currentTerm),
  ),
  claim(
    'can-stay-leader',
    (scene, { leader, node }) => leads(scene, leader) && isConnected(scene, leader, node),
  ),
  claim(
    'has-higher-term',
    ({ is }, { leader, node, term }) =>
      is(node).currentTerm === term && term > is(leader).currentTerm,
  ),
  claim('faults-are-on', ({ after }) => after.weather !== null),
  claim('can-cope', ({ after }) => after.weather !== null),
  claim('was-elected', (scene, { leader }) => leads(scene, leader)),
  ...(['can-commit-no-op', 'can-leader-commit-no-op'] as const).map((text) =>
    claim(
      text,
      (scene, { leader }) =>
        canCommit(scene, leader) && uncommitted(scene, leader).at(-1)?.command === '',
    ),
  ),
  claim(
    'can-commit-change',
    (scene, { leader }) =>
      scene.is(leader).leadership?.beyond?.catchUp !== undefined ||
      uncommitted(scene, leader).some(({ configuration }) => configuration !== undefined),
  ),
  claim('can-commit-it', (scene, { leader }) => canCommit(scene, leader)),
  claim(
    'can-commit-write',
    (scene, { leader, command, index }) =>
      canCommit(scene, leader) &&
      uncommitted(scene, leader).some(
        (entry) =>
          entry.index === index &&
          entry.term === scene.is(leader).currentTerm &&
          isShortFormOf(entry.command, command),
      ),
  ),
  ...(['can-answer', 'can-answer-read'] as const).map((text) =>
    claim(
      text,
      (scene, { leader, command: short }) =>
        canCommit(scene, leader) &&
        [...uncommitted(scene, leader), ...(scene.is(leader).leadership?.beyond?.reads ?? [])].some(
          ({ command }) => command.startsWith('GET ') && isShortFormOf(command, short),
        ),
    ),
  ),
  ...(['can-catch-up', 'can-servers-catch-up'] as const).map((text) =>
    claim(text, (scene, { nodes }) => nodes.every((id) => canCatchUp(scene, id))),
  ),
  claim('elections-failed', keepFailing),
  claim(
    'elections-unanswered',
    (scene, values) => keepFailing(scene, values) && !reachesMajority(scene, values.nodes[0]!),
  ),
  claim('count-rule', ({ history }) => history.changes.attemptsSinceWin > 2),
];
