import type { BugName } from '../../core/edits/bugs.js';

/** A report of the bug in real code. Its title is the same in every language. */
export interface RealWorldBugReport {
  readonly title: string;
  readonly url: string;
}

/** Links to a GitHub issue or pull request. The `issues` URL works for both. */
const githubIssue = (project: string, number: number): RealWorldBugReport => ({
  title: `${project} #${number}`,
  url: `https://github.com/${project}/issues/${number}`,
});

/** The bugs that the teaching assistants of MIT's 6.824 kept finding. */
const studentsGuide: RealWorldBugReport = {
  title: 'Students’ Guide to Raft',
  url: 'https://thesquareplanet.com/blog/students-guide-to-raft/',
};

/** Known cases of each bug. A report of the same symptom with another cause does not count. */
export const REAL_WORLD_BUG_REPORTS: Readonly<
  Partial<Record<BugName, readonly RealWorldBugReport[]>>
> = {
  // The random part of the election timer delayed a new leader’s heartbeats.
  'one-timer': [githubIssue('willemt/raft', 48)],
  // This bug was in formally verified code. The proof covers safety, but not a leader that fails to step down.
  'reply-term-ignored': [githubIssue('uwplse/verdi-raft', 29)],
  'no-bounds-check': [studentsGuide],
  'vote-forgotten': [githubIssue('databendlabs/databend', 1051)],
  'term-forgotten': [githubIssue('wenweihu86/raft-java', 57)],
  // The bug was in the majority check that confirms a read.
  'half-is-majority': [githubIssue('async-raft/async-raft', 143)],
  'no-up-to-date-check': [githubIssue('ktoso/akka-raft', 51)],
  'longer-log-wins': [githubIssue('sile/noraft', 22)],
  'later-term-wins': [githubIssue('markwylde/liferaft', 8)],
  'late-votes-counted': [githubIssue('ktoso/akka-raft', 46)],
  'votes-counted-twice': [githubIssue('ktoso/akka-raft', 45)],
  'vote-freed-on-yielding': [githubIssue('etcd-io/etcd', 2461), githubIssue('ktoso/akka-raft', 56)],
  'timeouts-not-random': [githubIssue('goraft/raft', 13)],
  'old-terms-restart-timer': [githubIssue('resetius/miniraft-cpp', 28)],
  'refusals-restart-timer': [githubIssue('nats-io/nats-server', 5315)],
  'log-forgotten': [githubIssue('KanishJebaMathewM/Truxify', 11254)],
  'log-cut-on-stepping-down': [githubIssue('microsoft/CCF', 5674)],
  'heartbeats-unchecked': [githubIssue('cloud-software-foundation/c5', 43)],
  'always-truncates': [githubIssue('lerna-stack/akka-entity-replication', 152)],
  'tail-kept': [githubIssue('mofa-org/mofa', 1150)],
  'commits-old-terms': [githubIssue('canonical/raft', 220)],
  'commits-own-tail': [githubIssue('atomix/copycat', 265)],
  'commits-blindly': [githubIssue('camunda/camunda', 30354), studentsGuide],
  'late-acks-counted': [studentsGuide],
  'match-is-last-index': [studentsGuide],
  'match-not-reset': [githubIssue('atomix/copycat', 29)],
  'hint-is-own-end': [githubIssue('cubefs/cubefs', 2428)],
  'late-hint-believed': [githubIssue('etcd-io/etcd', 1207), githubIssue('etcd-io/raft', 148)],
  'pre-vote-is-vote': [githubIssue('canonical/raft', 196)],
  'pre-vote-term-ignored': [githubIssue('databendlabs/openraft', 1796)],
  'sticky-without-check': [githubIssue('databendlabs/openraft', 2083)],
  // Fixed as part of a larger change, in leader_state.rs.
  'leader-counts-late-answers': [githubIssue('deventlab/d-engine', 401)],
  'transfer-to-laggard': [
    githubIssue('rabbitmq/ra', 636),
    githubIssue('redpanda-data/redpanda', 2606),
  ],
  'commands-during-transfer': [
    githubIssue('hashicorp/raft', 487),
    githubIssue('hashicorp/raft', 581),
  ],
  'transfer-never-ends': [githubIssue('databendlabs/openraft', 1747)],
  'reads-unconfirmed': [githubIssue('etcd-io/etcd', 741)],
  'reads-before-first-commit': [githubIssue('etcd-io/etcd', 7331), githubIssue('tikv/tikv', 9239)],
  'lease-trusts-clock': [githubIssue('tikv/tikv', 964)],
  'lease-outlives-transfer': [githubIssue('tikv/tikv', 1593), githubIssue('tikv/raft-rs', 234)],
  'lease-forgotten': [githubIssue('tikv/tikv', 15035)],
  'old-snapshot-installed': [githubIssue('camunda/camunda', 6092)],
  // The node took the index of its snapshot, but kept an older database.
  'restart-from-nothing': [githubIssue('rqlite/rqlite', 2747)],
  'snapshot-of-now': [githubIssue('libp2p/go-libp2p-raft', 69)],
  'sessions-of-the-leader': [githubIssue('CurvineIO/curvine', 676)],
  'learner-counted': [githubIssue('camunda/camunda', 57387)],
  'learner-refuses-vote': [githubIssue('etcd-io/etcd', 10998), githubIssue('tikv/raft-rs', 58)],
  'learner-stands': [githubIssue('redpanda-data/redpanda', 8495)],
  'one-majority': [githubIssue('async-raft/async-raft', 62)],
  'removed-leader-counts-itself': [
    githubIssue('camunda/camunda', 15232),
    githubIssue('RedisLabs/raft', 13),
  ],
  'single-without-no-op': [githubIssue('atomix/copycat', 23)],
  'changes-overlap': [githubIssue('atomix/copycat', 28)],
};
