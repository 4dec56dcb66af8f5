/*
 * The reasons that only a page or a slide has, because its reader has not seen the steps that were left out. For example,
 * "S2 stores entries 2 to 4" gets "S1 had to lower nextIndex for S2 from 5 to 2 before S2 accepted its AppendEntries."
 */
import { factTrait } from '../../../core/history/fact-traits.js';
import type { Moment } from '../../../core/history/moment.js';
import type { TimedFact } from '../../../core/history/timed-fact.js';
import type { Fact } from '../../../core/simulation/facts.js';
import { listRepeatedTimeouts } from '../../story/election-notes.js';
import { trailNoteOf } from '../../story/server-notes.js';
import { because } from '../reason.js';
import type { HeadlineSubject } from '../subject.js';
import { recentFacts } from '../../explain/recent-facts.js';
import { findClusterResult } from '../../episodes/cluster-result.js';
import { listOverwriteReasons } from './event-reasons.js';
import { majorityReason } from './obstacle-reasons.js';
import { outcomesSince } from '../../../core/history/record/run-record.js';
import { type RunPoint, compareRunPoints } from '../../../core/history/run-point.js';
import type { NodeId } from '../../../core/raft/configuration.js';
import type { RaftServer } from '../../../core/server/raft-server.js';
import { findLeader } from '../../../core/simulation/world.js';
import { roleOf } from '../../../core/raft/node.js';

const endsCut = (fact: Fact): boolean => factTrait(fact, 'story') === 'heal';

export function listLeftOutReasons(subject: HeadlineSubject, moment: Moment) {
  const { facts } = moment.world.event;
  const isAbout = (matches: (fact: Fact) => boolean): boolean =>
    (subject.kind === 'event' && matches(subject.event.mainFact)) ||
    (subject.kind === 'decision' && matches(subject.changes[0].fact)) ||
    (subject.kind === 'action' && matches(subject.action.fact));
  const hasNoDeviation = moment.deviations.current === null;
  const [trail] = facts.flatMap((fact) => trailNoteOf(fact, moment) ?? []);
  const [timeouts] = isAbout(endsCut) ? listRepeatedTimeouts(moment) : [];
  const isAboutCopies =
    isAbout(({ kind }) => kind === 'append-accepted') || subject.kind === 'conclusion';
  return [
    hasNoDeviation && isAboutCopies && trail && because('search-ended', trail),
    timeouts &&
      because('timed-out-repeatedly', { ...timeouts, count: timeouts.to - timeouts.from }),
  ];
}

/**
 * Lists the reasons that replace an ordinary one, whose kind is `own`, because they also tell an event that has no page.
 * `previous` is the point of the previous page.
 */
export function listCoveringReasons(
  subject: HeadlineSubject,
  own: string | undefined,
  moment: Moment,
  previous: RunPoint,
) {
  const { world } = moment;
  const unseen = [...recentFacts(moment)].filter(
    ({ at, event }) =>
      event < world.events && compareRunPoints({ at, events: event }, previous) > 0,
  );
  if (subject.kind === 'conclusion')
    return own === 'reaches-all' ? listRejoinedReasons(unseen, moment) : [];
  if (subject.kind !== 'event') return [];
  const fact = subject.event.mainFact;
  /** Lists the other servers with an unseen fact of the same kind that still holds. */
  const othersWith = (holds: (server: RaftServer, timed: TimedFact) => boolean): NodeId[] =>
    world.servers
      .filter((server) => 'node' in fact && server.id !== fact.node)
      .filter((server) =>
        unseen.some((timed) => isOfServer(timed, fact.kind, server.id) && holds(server, timed)),
      )
      .map(({ id }) => id);
  switch (fact.kind) {
    case 'killed': {
      const others = othersWith(({ status }, { at }) => status === 'down' && at === world.time);
      const cluster = own === 'majority-remains' && others.length > 0 && findClusterResult(moment);
      return [cluster && because('crashed-too', { ...majorityReason(cluster).values, others })];
    }
    case 'restarted': {
      const others = othersWith(({ status }, { at }) => status === 'up' && at === world.time);
      const isPlain = own === 'returns-with-vote' || own === 'returns-without-vote';
      return [isPlain && others.length > 0 && because('restarted-too', { ...fact, others })];
    }
    case 'entries-deleted': {
      const others = unseen.map((timed) => timed.fact);
      return own === 'overwrites-uncommitted' ? listOverwriteReasons(fact, others, moment) : [];
    }
    case 'election-started': {
      const others = othersWith(
        ({ status, node }) =>
          status === 'up' && node.currentTerm === fact.term && node.candidacy?.term === fact.term,
      );
      const isPlain = world.event.kind === 'timer' && moment.deviations.current === null;
      return [isPlain && others.length > 0 && because('has-rivals', { ...fact, others })];
    }
    case 'became-leader': {
      const { voters = [], start } =
        outcomesSince(moment.record, world.events - 1).find((one) => one.kind === 'won-election') ??
        {};
      return [
        own === 'majority-is-unique' &&
          unseen.some(({ event }) => event === start?.event) &&
          because('won-unseen-election', {
            ...fact,
            others: voters.filter((id) => id !== fact.node).toSorted(),
          }),
      ];
    }
    case 'committed': {
      const write = unseen.find((timed) => isOfServer(timed, 'entry-stored', fact.node))?.fact;
      return [
        own === 'commits-and-answers' &&
          write?.kind === 'entry-stored' &&
          write.index === fact.to &&
          because('commits-unseen-write', { ...fact, command: write.command }),
      ];
    }
    default:
      return [];
  }
}

/** Names the servers that have begun to follow the leader, such as an old leader after its restart. */
function listRejoinedReasons(unseen: readonly TimedFact[], { world }: Moment) {
  const { id: leader = '', currentTerm: term = 0 } = findLeader(world)?.node ?? {};
  const nodes = world.servers
    .filter(
      ({ status, node }) =>
        status === 'up' && node.currentTerm === term && roleOf(node) === 'follower',
    )
    .map(({ id }) => id)
    .filter((id) =>
      unseen.some(
        ({ fact }) => fact.kind === 'leader-recognised' && fact.node === id && fact.term === term,
      ),
    );
  return [
    nodes.length > 0 && because('have-rejoined', { nodes, count: nodes.length, leader, term }),
  ];
}

const isOfServer = ({ fact }: TimedFact, kind: Fact['kind'], id: NodeId): boolean =>
  fact.kind === kind && 'node' in fact && fact.node === id;
