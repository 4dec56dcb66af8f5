import type { NodeId } from '../../src/core/raft/node.js';
import type { OpeningPhrase } from '../../src/i18n/format-headlines.js';
import type { Claim } from './claims.js';
import { isShortFormOf } from './events/replication.js';
import { canCommit, entriesOf, isConnected, leads } from './outcomes.js';
import { configurationIn, isQuorum } from './paper-rules.js';
import { createPhraseClaimer } from './phrase-claims.js';
import type { Scene } from './scene.js';

const claim = createPhraseClaimer<OpeningPhrase>();

const idsIn = ({ after }: Scene) => after.servers.map(({ id }) => id);

const reachesMajority = (scene: Scene, id: NodeId) =>
  isQuorum(
    configurationIn(scene.is(id)),
    idsIn(scene).filter((other) => isConnected(scene, id, other)),
  );

/** A question about the next leader needs a server that could win, and no leader that will simply stay. */
const isElectionOpen = (scene: Scene) => {
  const term = Math.max(...scene.after.servers.map(({ node }) => node.currentTerm));
  const stays = (id: NodeId) => leads(scene, id, term) && canCommit(scene, id);
  // A bug can give a term two leaders.
  const leaders = idsIn(scene).filter((id) => leads(scene, id, term));
  return (
    idsIn(scene).some((id) => reachesMajority(scene, id)) &&
    (leaders.length === 0 || !leaders.every(stays))
  );
};

const uncommitted = ({ is }: Scene, id: NodeId) =>
  entriesOf(is(id).log).filter(({ index }) => index > is(id).commitIndex);

const lagsBehind = ({ is }: Scene, id: NodeId, leader: NodeId) =>
  is(id).currentTerm < is(leader).currentTerm ||
  is(id).commitIndex < is(leader).commitIndex ||
  is(id).log.length < is(leader).log.length ||
  entriesOf(is(leader).log).some(
    ({ index, term }) => is(id).log.has(index) && is(id).log.at(index).term !== term,
  );

const canCatchUp = (scene: Scene, id: NodeId) =>
  idsIn(scene).some(
    (leader) =>
      leads(scene, leader) && isConnected(scene, leader, id) && lagsBehind(scene, id, leader),
  );

/** Claims in the opening of an episode. A question counts as true while it is undecided, and can still be decided. */
export const openingClaims: readonly Claim[] = [
  claim('who-is-elected', isElectionOpen),
  claim('who-takes-over', isElectionOpen),
  claim('who-leads', isElectionOpen),
  claim('leader-crashed', ({ history }, { leader }) =>
    history.changes.has('crashed as leader', leader),
  ),
  claim(
    'leader-froze',
    (scene, { leader }) => leads(scene, leader) && scene.processIs(leader).status === 'paused',
  ),
  claim(
    'leader-cut-off',
    (scene, { leader }) =>
      scene.processIs(leader).status === 'up' && !reachesMajority(scene, leader),
  ),
  claim(
    'leader-stepped-down',
    (scene, { leader }) =>
      !leads(scene, leader) && scene.history.changes.has('stepped down', leader),
  ),
  claim('term-began', ({ after, history }) =>
    after.servers.some(({ node }) => node.currentTerm > history.changes.lastWonTerm),
  ),
  claim('handover-began', ({ history }, { leader }) =>
    history.changes.has('began a handover', leader),
  ),
  claim(
    'can-take-over',
    (scene, { to, leader }) => to !== leader && !leads(scene, to, scene.is(leader).currentTerm),
  ),
  claim('timed-out-again', ({ history }) => history.changes.attemptsSinceWin > 1),
  claim('elections-failed', ({ history }) => history.changes.attemptsSinceWin > 3),
  claim('votes-not-in-time', isElectionOpen),
  claim('faults-are-on', ({ after }) => after.weather !== null),
  claim('do-entries-survive', ({ after }) => after.weather !== null),
  claim('client-wrote', (scene, { leader, command }) =>
    uncommitted(scene, leader).some((entry) => isShortFormOf(entry.command, command)),
  ),
  claim('requests-came', ({ is, history }, { leader }) =>
    history
      .logsOf(leader)
      .some(
        (log) =>
          log.length === is(leader).log.length - 1 && log.last()?.term === is(leader).currentTerm,
      ),
  ),
  claim('client-read', (scene, { leader, key }) =>
    [...uncommitted(scene, leader), ...(scene.is(leader).leadership?.beyond?.reads ?? [])].some(
      ({ command }) => command === `GET ${key}`,
    ),
  ),
  claim('was-elected', (scene, { leader }) => leads(scene, leader)),
  claim(
    'can-commit-no-op',
    (scene, { leader }) =>
      canCommit(scene, leader) && uncommitted(scene, leader).at(-1)?.command === '',
  ),
  claim(
    'change-began',
    (scene, { leader }) =>
      scene.is(leader).leadership?.beyond?.catchUp !== undefined ||
      uncommitted(scene, leader).some(({ configuration }) => configuration !== undefined),
  ),
  ...(['can-commit-it', 'can-commit-them', 'can-answer'] as const).map((text) =>
    claim(text, (scene, { leader }) => canCommit(scene, leader)),
  ),
  claim('came-back', ({ history }, { node }) => history.changes.has('came back', node)),
  claim('can-catch-up', (scene, { node }) => canCatchUp(scene, node)),
  claim('links-repaired', ({ history }) => history.changes.wasHealed),
  claim('can-all-catch-up', (scene) => idsIn(scene).some((id) => canCatchUp(scene, id))),
];
