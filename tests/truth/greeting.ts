import type { GreetingPhrase } from '../../src/i18n/describe/greeting.js';
import type { Claim } from './claims.js';
import { majorityOf } from './paper-rules.js';
import { createPhraseClaimer } from './phrase-claims.js';
import type { Scene } from './scene.js';

const claim = createPhraseClaimer<GreetingPhrase>();

/** The servers that have the newest entry of a leader's log, if it has this value, committed or not. */
const holdersOf = ({ after, is }: Scene, leader: string, value: string) => {
  const { log } = is(leader);
  const { command, term } = log.at(log.length);
  return command.replace(/^SET /, '') === value
    ? after.servers.filter(
        ({ node }) => node.log.length >= log.length && node.log.at(log.length).term === term,
      )
    : [];
};

const isSafe = (scene: Scene, leader: string, value: string, copies: number) => {
  const { leadership, commitIndex, log } = scene.is(leader);
  return (
    leadership !== null &&
    commitIndex === log.length &&
    copies === holdersOf(scene, leader, value).length &&
    copies >= majorityOf(scene.after.servers.length)
  );
};

/** Claims in the introduction for newcomers, about a cluster without problems. */
export const greetingClaims: readonly Claim[] = [
  claim('copies-to', (scene, { leader, value, others }) => {
    const { leadership, log, commitIndex } = scene.is(leader);
    return (
      leadership !== null &&
      holdersOf(scene, leader, value).length > 0 &&
      commitIndex < log.length &&
      String(others) === String(Object.keys(leadership.matchIndex).toSorted())
    );
  }),
  claim(
    'safe-once',
    ({ after, is }, { leader, needed, nodes: size }) =>
      Object.values(is(leader).leadership?.matchIndex ?? {}).filter(
        (index) => index === is(leader).log.length,
      ).length +
        1 <
        needed &&
      size === after.servers.length &&
      needed === majorityOf(after.servers.length),
  ),
  claim(
    'leads-all-have',
    (scene, { leader, nodes: size, value }) =>
      size === scene.after.servers.length && isSafe(scene, leader, value, size),
  ),
  claim(
    'leads-some-have',
    (scene, { leader, copies, nodes: size, value }) =>
      size === scene.after.servers.length && isSafe(scene, leader, value, copies),
  ),
];
