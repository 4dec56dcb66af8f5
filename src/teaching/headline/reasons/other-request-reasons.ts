/*
 * The reasons for a step that delivers several requests of one kind, of which the title names only some. For example, if
 * S1 and S2 both ask S3 for its vote, "S3 votes for S1" gets "S2 asked too, but S1's request reached S3 first."
 */
import type { NodeId } from '../../../core/raft/node.js';
import type { Fact, FactOfKind } from '../../../core/simulation/facts.js';
import { isClientEntry } from '../../explain/leader-log.js';
import { because, namedEntries } from '../reason.js';

const distinct = (ids: readonly NodeId[]): readonly NodeId[] => [...new Set(ids)].toSorted();

/** `nodes` are the servers in the title, and `otherFacts` is what the title leaves out. */
export function listOtherRequestReasons(
  fact: Fact,
  nodes: readonly NodeId[],
  otherFacts: readonly Fact[],
) {
  const factsOf = <Kind extends Fact['kind']>(kind: Kind): readonly FactOfKind<Kind>[] =>
    otherFacts.filter((one): one is FactOfKind<Kind> => one.kind === kind);
  switch (fact.kind) {
    case 'vote-granted': {
      const refusals = factsOf('vote-refused').filter(
        ({ node, term, reason }) =>
          nodes.includes(node) && term === fact.term && reason === 'already-voted',
      );
      const rivals = distinct(refusals.map(({ candidate }) => candidate));
      const voters = distinct(refusals.map(({ node }) => node));
      return [rivals.length > 0 && because('asked-first', { ...fact, rivals, voters })];
    }
    case 'pre-vote-granted': {
      const grants = factsOf('pre-vote-granted').filter(
        ({ node, candidate }) => nodes.includes(node) && candidate !== fact.candidate,
      );
      const rival = grants[0]?.candidate;
      const voters = distinct(grants.flatMap((one) => (one.candidate === rival ? one.node : [])));
      return [rival && because('yes-to-several', { rival, voters })];
    }
    case 'append-accepted': {
      const others = distinct(
        factsOf('append-accepted').flatMap(({ node, leader, stored }) =>
          stored > 0 && leader === fact.leader && !nodes.includes(node) ? node : [],
        ),
      );
      return [
        fact.stored > 0 &&
          others.length > 0 &&
          because('stores-other-range', { leader: fact.leader, others, count: others.length }),
      ];
    }
    case 'entry-stored': {
      const earlier = factsOf('entry-stored').filter(
        (one) => one.node === fact.node && one.index < fact.index && isClientEntry(one),
      );
      return [
        earlier.length > 0 &&
          because('arrived-first', { ...namedEntries(earlier), node: fact.node }),
      ];
    }
    default:
      return [];
  }
}
