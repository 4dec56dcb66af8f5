import type { MistakeName } from '../../core/edits/bugs.js';

/** A report of the bug in real code. Its title is the same in every language. */
export interface Sighting {
  readonly title: string;
  readonly url: string;
}

/** An issue or a pull request: GitHub finds both under `issues`. */
const thread = (project: string, number: number): Sighting => ({
  title: `${project} #${number}`,
  url: `https://github.com/${project}/issues/${number}`,
});

/** The bugs that the teaching assistants of MIT's 6.824 kept finding. */
const studentsGuide: Sighting = {
  title: 'Students’ Guide to Raft',
  url: 'https://thesquareplanet.com/blog/students-guide-to-raft/',
};

/** Known cases of each bug. A report of the same symptom with another cause does not count. */
export const wild: Readonly<Partial<Record<MistakeName, readonly Sighting[]>>> = {
  // The random part of the election timer delayed a new leader’s heartbeats.
  'one-timer': [thread('willemt/raft', 48)],
  // In formally verified code: the proof covers safety, but not a leader that stays too long.
  'reply-term-ignored': [thread('uwplse/verdi-raft', 29)],
  'no-bounds-check': [studentsGuide],
  'vote-forgotten': [thread('databendlabs/databend', 1051)],
  'term-forgotten': [thread('wenweihu86/raft-java', 57)],
  // In the majority that confirms a read.
  'half-is-majority': [thread('async-raft/async-raft', 143)],
  'no-up-to-date-check': [thread('ktoso/akka-raft', 51)],
  'longer-log-wins': [thread('sile/noraft', 22)],
  'later-term-wins': [thread('markwylde/liferaft', 8)],
  'late-votes-counted': [thread('ktoso/akka-raft', 46)],
  'votes-counted-twice': [thread('ktoso/akka-raft', 45)],
  'vote-freed-on-yielding': [thread('etcd-io/etcd', 2461), thread('ktoso/akka-raft', 56)],
  'timeouts-not-random': [thread('goraft/raft', 13)],
  'old-terms-restart-timer': [thread('resetius/miniraft-cpp', 28)],
  'refusals-restart-timer': [thread('nats-io/nats-server', 5315)],
  'log-forgotten': [thread('KanishJebaMathewM/Truxify', 11254)],
  'log-cut-on-stepping-down': [thread('microsoft/CCF', 5674)],
  'heartbeats-unchecked': [thread('cloud-software-foundation/c5', 43)],
  'always-truncates': [thread('lerna-stack/akka-entity-replication', 152)],
  'tail-kept': [thread('mofa-org/mofa', 1150)],
  'commits-old-terms': [thread('canonical/raft', 220)],
  'commits-own-tail': [thread('atomix/copycat', 265)],
  'commits-blindly': [thread('camunda/camunda', 30354), studentsGuide],
  'late-acks-counted': [studentsGuide],
  'match-is-last-index': [studentsGuide],
  'match-not-reset': [thread('atomix/copycat', 29)],
  'hint-is-own-end': [thread('cubefs/cubefs', 2428)],
  'late-hint-believed': [thread('etcd-io/etcd', 1207), thread('etcd-io/raft', 148)],
  'pre-vote-is-vote': [thread('canonical/raft', 196)],
  'pre-vote-term-ignored': [thread('databendlabs/openraft', 1796)],
  'sticky-without-check': [thread('databendlabs/openraft', 2083)],
  // Fixed as part of a larger change, in leader_state.rs.
  'leader-counts-late-answers': [thread('deventlab/d-engine', 401)],
  'transfer-to-laggard': [thread('rabbitmq/ra', 636), thread('redpanda-data/redpanda', 2606)],
  'commands-during-transfer': [thread('hashicorp/raft', 487), thread('hashicorp/raft', 581)],
  'transfer-never-ends': [thread('databendlabs/openraft', 1747)],
  'reads-unconfirmed': [thread('etcd-io/etcd', 741)],
  'reads-before-first-commit': [thread('etcd-io/etcd', 7331), thread('tikv/tikv', 9239)],
  'lease-trusts-clock': [thread('tikv/tikv', 964)],
  'lease-outlives-transfer': [thread('tikv/tikv', 1593), thread('tikv/raft-rs', 234)],
  'lease-forgotten': [thread('tikv/tikv', 15035)],
  'old-snapshot-installed': [thread('camunda/camunda', 6092)],
  // The node took the index of its snapshot, but kept an older database.
  'restart-from-nothing': [thread('rqlite/rqlite', 2747)],
  'snapshot-of-now': [thread('libp2p/go-libp2p-raft', 69)],
  'sessions-of-the-leader': [thread('CurvineIO/curvine', 676)],
  'learner-counted': [thread('camunda/camunda', 57387)],
  'learner-refuses-vote': [thread('etcd-io/etcd', 10998), thread('tikv/raft-rs', 58)],
  'learner-stands': [thread('redpanda-data/redpanda', 8495)],
  'one-majority': [thread('async-raft/async-raft', 62)],
  'removed-leader-counts-itself': [thread('camunda/camunda', 15232), thread('RedisLabs/raft', 13)],
  'single-without-no-op': [thread('atomix/copycat', 23)],
  'changes-overlap': [thread('atomix/copycat', 28)],
};
