import type { NodeId } from '../../src/core/raft/node.js';
import { advanceWorldOneEvent } from '../../src/core/simulation/advance-world.js';
import type { World } from '../../src/core/simulation/world.js';
import type { HeadlinePhrase } from '../../src/i18n/format-headlines.js';
import type { Phrase } from '../../src/i18n/phrases.js';
import type { Claim } from './claims.js';
import { isConnected, leads, idsIn } from './outcomes.js';
import { configurationIn, isQuorum } from './paper-rules.js';
import { createPhraseClaimer } from './phrase-claims.js';
import type { Scene } from './scene.js';
import { hasTimer } from './situations.js';

const claim = createPhraseClaimer<HeadlinePhrase>();

const votersFor = (scene: Scene, candidate: NodeId, term: number): readonly NodeId[] =>
  idsIn(scene).filter(
    (id) =>
      scene.history.votesOf(id, term).includes(candidate) ||
      (scene.is(id).currentTerm === term && scene.is(id).votedFor === candidate),
  );

const candidatesOf = (scene: Scene, term: number): readonly NodeId[] =>
  idsIn(scene).filter(
    (id) => scene.is(id).candidacy?.term === term && scene.is(id).currentTerm === term,
  );

/** True if several servers got votes in a term, and no candidate can still get a majority without the absent servers. */
function isSplit(scene: Scene, term: number, absent: readonly NodeId[]): boolean {
  const free = idsIn(scene).filter((id) => {
    const { currentTerm, votedFor } = scene.is(id);
    return (
      !absent.includes(id) && (currentTerm < term || (currentTerm === term && votedFor === null))
    );
  });
  return (
    idsIn(scene).filter((id) => votersFor(scene, id, term).length > 0).length > 1 &&
    idsIn(scene).every((id) => !leads(scene, id, term)) &&
    candidatesOf(scene, term).every(
      (id) =>
        !isQuorum(configurationIn(scene.is(id)), [
          ...new Set([...votersFor(scene, id, term), ...free]),
        ]),
    )
  );
}

interface VoteShare {
  readonly candidate: NodeId;
  readonly term: number;
  readonly votes: Phrase<string, { readonly count: number }>;
}

const SPELLED_COUNTS: Readonly<Record<string, number>> = { 'single-vote': 1, 'two-votes': 2 };

const hasShare = (scene: Scene, { candidate, term, votes }: VoteShare): boolean =>
  votersFor(scene, candidate, term).length === (SPELLED_COUNTS[votes.text] ?? votes.values.count);

/** Plays on without any further action, and returns true if a server wins within twenty timeouts. */
function electsLeaderUnaided({ after }: Scene): boolean {
  const [min, max] = after.settings.electionTimeout;
  let world: World = { ...after, agenda: [], weather: null, stream: null };
  const until = after.time + (min < max ? 20 * max : 0);
  while (world.time < until) {
    world = advanceWorldOneEvent(world);
    if (world.event.facts.some(({ kind }) => kind === 'became-leader')) return true;
  }
  return false;
}

/** Claims about a split vote, and about a win that had seemed impossible. */
export const electionOutcomeClaims: readonly Claim[] = [
  claim('split', (scene, { term }) => isSplit(scene, term, [])),
  claim(
    'split-without',
    (scene, { term, absent }) =>
      isSplit(scene, term, absent) &&
      absent.every((id) => candidatesOf(scene, term).every((one) => !isConnected(scene, one, id))),
  ),
  claim('votes-each', (scene, values) =>
    values.candidates.every((candidate) => hasShare(scene, { ...values, candidate })),
  ),
  claim('vote-shares', (scene, { shares }) =>
    shares.every(({ values }) => hasShare(scene, values)),
  ),
  claim('next-timer', hasTimer),
  claim('timeouts-break-tie', electsLeaderUnaided),
  claim(
    'regained-contact',
    (scene, { candidate, term, regained }) =>
      (leads(scene, candidate, term) || scene.history.leadersOf(term).includes(candidate)) &&
      regained.every(
        (id) =>
          scene.history.hasRegained(candidate, id, term) &&
          [...scene.countedVoters(candidate), ...scene.history.votersOf(candidate, term)].includes(
            id,
          ),
      ),
  ),
];
