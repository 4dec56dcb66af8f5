import type { GreetingPhrase } from '../../src/i18n/describe/greeting.js';
import type { Claim } from './claims.js';
import { majorityOf } from './paper-rules.js';
import { createPhraseClaimer } from './phrase-claims.js';
import type { Scene } from './scene.js';

const claim = createPhraseClaimer<GreetingPhrase>();

const has = ({ is }: Scene, node: string, value: string) =>
  [...is(node).log].some(({ command }) => command === `SET ${value}`);
const leads = ({ is }: Scene, node: string) => is(node).leadership !== null;
const isDown = ({ processIs }: Scene, node: string) => processIs(node).status === 'down';
const idsIn = ({ after }: Scene) => after.servers.map(({ id }) => id);

const isOnMajority = (scene: Scene, value: string) =>
  idsIn(scene).filter((id) => has(scene, id, value)).length >= majorityOf(idsIn(scene).length);

/** Claims in the story that a newcomer sees. `firstLeader` is the server that goes on to win the first election. */
export const greetingClaims = (firstLeader: string): readonly Claim[] => [
  // A general statement about Raft.
  claim('purpose', () => true),
  claim(
    'they-elect',
    ({ after }, { node }) =>
      node === firstLeader && after.servers.every((server) => server.node.log.length === 0),
  ),
  claim(
    'leader-copies',
    (scene, { leader, value }) =>
      leads(scene, leader) &&
      has(scene, leader, value) &&
      idsIn(scene).some((id) => !has(scene, id, value)),
  ),
  claim(
    'all-have-it',
    (scene, { value }) => idsIn(scene).filter((id) => has(scene, id, value)).length === 3,
  ),
  claim(
    'will-it-survive',
    (scene, { leader, value }) =>
      leads(scene, leader) &&
      idsIn(scene).every((id) => scene.is(id).commitIndex === scene.is(leader).log.length) &&
      scene.isCommitted(1, 1) &&
      isOnMajority(scene, value),
  ),
  claim('crash-it', (scene) => idsIn(scene).filter((id) => !isDown(scene, id)).length === 3),
  ...(['is-it-lost', 'who-is-next'] as const).map((text) =>
    claim(
      text,
      (scene, { crashed }) =>
        crashed === firstLeader &&
        isDown(scene, crashed) &&
        !idsIn(scene).some((id) => leads(scene, id)),
    ),
  ),
  claim('watch-timers', (scene) =>
    idsIn(scene).every((id) => isDown(scene, id) || scene.is(id).electionTimer !== null),
  ),
  claim(
    'nothing-written',
    (scene, { leader }) =>
      leads(scene, leader) && idsIn(scene).every((id) => scene.is(id).log.length === 0),
  ),
  claim('send-first', (scene, { leader }) => leads(scene, leader)),
  claim(
    'was-sent-in-time',
    (scene, { crashed, leader, value }) =>
      has(scene, crashed, value) && scene.is(leader).log.at(1).term === 1,
  ),
  claim('send-next', (scene, { leader }) => scene.is(leader).commitIndex === 0),
  claim(
    'survived',
    (scene, { leader, value }) =>
      leader !== firstLeader && leads(scene, leader) && has(scene, leader, value),
  ),
  claim(
    'why-it-survived',
    (scene, { value }) =>
      scene.isCommitted(1, 1) &&
      isOnMajority(scene, value) &&
      idsIn(scene).every((id) => has(scene, id, value) || !scene.couldWin(id)),
  ),
  claim('what-next', (scene, { crashed }) => isDown(scene, crashed)),
];
