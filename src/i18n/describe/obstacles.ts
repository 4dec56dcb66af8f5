import type { NodeId } from '../../core/raft/node.js';
import type { Obstacle } from '../../teaching/spans/obstacle.js';
import { phrase, type Phrase } from '../phrases.js';
import { hasKeyIn } from '../headline-keys.js';

const causeIfAny = <const Key extends string>(key: Key, nodes: readonly NodeId[]) =>
  nodes.length === 0 ? [] : [phrase(key, { nodes, count: nodes.length })];

/** Joins up to three clauses. The format for lists of names does not suit clauses in every language. */
function joinCauses<Cause extends Phrase>([first, second, third]: readonly Cause[]) {
  if (first === undefined || second === undefined) return first ?? '';
  return third === undefined
    ? phrase('two-causes', { first, second })
    : phrase('three-causes', { first, second, third });
}

/** Says why an election or a request cannot succeed. */
export function obstaclePhrases(obstacle: Obstacle | null) {
  if (obstacle === null) return [];
  if (obstacle.kind === 'frozen') return [phrase('request-at-frozen', obstacle)];
  const stopped = [
    ...causeIfAny('cause-down', obstacle.down),
    ...causeIfAny('cause-frozen', obstacle.frozen),
  ];
  if (obstacle.kind === 'minority') {
    const { node, reason, cutOff, unreached, unheard, preventsElection } = obstacle;
    if (reason === 'no-replies')
      return [
        phrase('hears-minority', { node, unheard, count: unheard.length }),
        ...(preventsElection ? [phrase('heartbeats-prevent-election', { leader: node })] : []),
      ];
    const links =
      unreached.length > 0
        ? causeIfAny('cause-unreached', [...cutOff, ...unreached].toSorted())
        : causeIfAny('cause-cut-off', cutOff);
    return [phrase('in-minority', { node, causes: joinCauses([...stopped, ...links]) })];
  }
  const causes = joinCauses([...stopped, ...(obstacle.hasCuts ? [phrase('cause-links')] : [])]);
  return [phrase('all-in-minority', { causes })];
}

/** Returns the sentence that extends the title of a fault which leaves no majority. */
export const endedMajorityPhrases = (obstacle: Obstacle | null) =>
  obstacle?.kind === 'no-majority' && obstacle.isNew ? [phrase('majority-ends')] : [];

/** Reasons that describe the normal course of an event. An obstacle matters more, so it replaces them. */
const isRoutineReason = hasKeyIn([
  'is-silent',
  'keeps-entries',
  'keeps-snapshot',
  'log-is-empty',
  'stands-still',
  'lost-between-groups',
  'appends',
  'appends-and-sends',
  'waits-for-all',
  'waits-for-some',
  'waits-for-majority',
  'resends-until-confirmed',
  'no-answer-yet',
  'no-answer-in-time',
]);

/** Adds an obstacle to a title and its reasons. It comes last, because a server decides without knowing of it. */
export function withObstacle(
  phrases: readonly Phrase[],
  obstacle: Obstacle | null,
): readonly Phrase[] {
  const [title, ...all] = phrases;
  if (obstacle === null || title === undefined) return phrases;
  const reasons = all.filter((one) => !isRoutineReason(one));
  return [title, ...reasons, ...obstaclePhrases(obstacle)];
}
