/*
 * Generates cases from a table: the node's role, the kind of input, its term, and how a request relates to the node's
 * log. People write each handler separately, so a rule that holds on one path can be missing on another. The cases run
 * after those that test each rule once, so a failure here points to the path that its report describes.
 */
import type { Case, Play } from '../cases/case.js';
import type { Ending } from './probes.js';
import { playReplication, playStaggeredReplies, type ReplicationSituation } from './replication.js';
import { APPEND_REQUESTS as APPEND, VOTE_REQUESTS as VOTE, type RequestKind } from './requests.js';
import type { TableRole } from './roles.js';
import {
  playCommandAtStart,
  playRepeatedRequest,
  playReply,
  playRequest,
  type ReplySituation,
  type RequestSituation,
  type TermRelation,
} from './situations.js';

const requests = (
  roles: readonly TableRole[],
  terms: readonly TermRelation[],
  kinds: readonly RequestKind[],
): RequestSituation[] =>
  roles.flatMap((role) =>
    terms.flatMap((term) => kinds.map((request) => ({ role, term, request }))),
  );

const replies = (
  role: TableRole,
  terms: readonly TermRelation[],
  replyTo: ReplySituation['replyTo'],
): ReplySituation[] => terms.map((term) => ({ role, term, replyTo }));

/** One request for each way through a handler: granted, refused, accepted with and without a change, and rejected. */
const EACH_OUTCOME = [
  VOTE.equal,
  VOTE.shorter,
  APPEND.heartbeat,
  APPEND.equalConflict,
  APPEND.heartbeatAfterGap,
];
const { repeated: REPEATED_VOTE, ...FIRST_VOTES } = VOTE;

/** Every relation to the log is tried on a follower, in a term that it already has, so that no change of term saves its state. */
const REQUESTS = [
  ...requests(['follower'], ['equal'], [...Object.values(FIRST_VOTES), ...Object.values(APPEND)]),
  ...requests(['voter'], ['equal'], [VOTE.equal, REPEATED_VOTE]),
  ...requests(['candidate'], ['equal'], EACH_OUTCOME),
  ...requests(['leader'], ['equal'], [VOTE.longer]),
  ...requests(['voter', 'candidate', 'leader'], ['higher'], [VOTE.equal, VOTE.shorter]),
  ...requests(['follower', 'candidate', 'leader'], ['higher'], EACH_OUTCOME.slice(2)),
  ...requests(['follower', 'candidate', 'leader'], ['lower'], [VOTE.equal, APPEND.shorterConflict]),
];

const REPLIES = [
  ...replies('candidate', ['equal', 'higher'], '/request_vote'),
  ...replies('leader', ['equal', 'higher'], '/request_vote'),
  ...replies('leader', ['higher'], '/append_entries'),
  ...replies('voter', ['lower', 'equal', 'higher'], '/request_vote'),
  ...replies('voter', ['lower', 'equal', 'higher'], '/append_entries'),
];

/** A follower, a candidate, and a leader that each of its four handlers makes step down. */
const BEFORE_COMMAND = [
  ...requests(['follower', 'candidate'], ['equal'], [VOTE.shorter]),
  ...requests(['leader'], ['higher'], [VOTE.shorter, APPEND.heartbeatAfterGap]),
  ...replies('leader', ['higher'], '/request_vote'),
  ...replies('leader', ['higher'], '/append_entries'),
];

const REPEATED_REQUESTS = [
  ...requests(
    ['follower'],
    ['equal'],
    [VOTE.shorter, APPEND.newEntries, APPEND.heartbeatAfterGap, APPEND.heartbeatMismatch],
  ),
  ...requests(['candidate'], ['equal'], [VOTE.equal, APPEND.heartbeat]),
  ...requests(['follower', 'candidate'], ['lower'], [VOTE.equal, APPEND.heartbeat]),
];

const REPLICATIONS: readonly ReplicationSituation[] = [
  ...[['S2'], ['S2', 'S4']].flatMap((followers) =>
    ([0, 1] as const).map(
      (commands) => ({ followers, areBehind: false, commands, order: 'oldest first' }) as const,
    ),
  ),
  { followers: ['S2', 'S4'], areBehind: false, commands: 1, order: 'newest first' },
  { followers: ['S2', 'S4'], areBehind: true, commands: 2, order: 'oldest first' },
  { followers: ['S2', 'S4'], areBehind: true, commands: 2, order: 'newest first' },
];

type AnySituation = RequestSituation | ReplySituation;

const play =
  (ending: Ending) =>
  (situation: AnySituation): Play =>
    'request' in situation ? playRequest(situation, ending) : playReply(situation, ending);

/** True if the input raises the node's term, but neither takes its vote nor gives it a leader. */
const leavesVoteFree = (situation: AnySituation): boolean =>
  situation.term === 'higher' && (!('request' in situation) || situation.request === VOTE.shorter);

/** The requests that change the vote or the log without changing the term. A refused one shows that the term was saved. */
const CHANGES_WITHIN_TERM = [
  VOTE.equal,
  VOTE.shorter,
  APPEND.newEntries,
  APPEND.knownAndNewEntries,
  APPEND.shorterConflict,
  APPEND.equalConflict,
  APPEND.longerConflict,
];

const mayChangeSavedState = (situation: AnySituation): boolean =>
  situation.term === 'higher' ||
  (situation.term === 'equal' &&
    situation.role === 'follower' &&
    'request' in situation &&
    CHANGES_WITHIN_TERM.includes(situation.request));

const playsFor = (situations: readonly AnySituation[]): Play[] => [
  ...situations.map(play('silence')),
  ...situations.filter(leavesVoteFree).map(play('rival')),
];

const inRoles = (...roles: readonly TableRole[]) =>
  REQUESTS.filter(({ role }) => roles.includes(role));

/* The prerequisites of the generated cases. Each case needs only the rules that its own situations use. */
const FOR_SETUP = ['one-vote', 'old-candidate', 'shorter-log'];
const FOR_PROBES = [...FOR_SETUP, 'repairs-follower', 'learns-commit'];
const FOR_REQUESTS = [...FOR_PROBES, 'gap', 'conflict', 'old-leader'];
const FOR_STEPPING_DOWN = ['leads-again', 'keeps-log'];

const GENERATED = { servers: 5, dependsOnTiming: true } as const;

export const TABLE_CASES: readonly Case[] = [
  {
    ...GENERATED,
    name: 'follower-requests',
    stage: 'leader',
    title: 'Handles every kind of request as a follower',
    rule: 'RequestVote; AppendEntries; All servers 2',
    needs: [...FOR_REQUESTS, 'wrong-previous-term', 'late-request', 'up-to-date-log'],
    play: playsFor(inRoles('follower', 'voter')),
  },
  {
    ...GENERATED,
    name: 'candidate-requests',
    stage: 'leader',
    title: 'Handles every kind of request as a candidate',
    rule: 'Candidates; All servers 2',
    needs: [...FOR_REQUESTS, 'lost-election', 'yields'],
    play: playsFor(inRoles('candidate')),
  },
  {
    ...GENERATED,
    name: 'leader-requests',
    stage: 'leader',
    title: 'Handles every kind of request as leader',
    rule: 'All servers 2',
    needs: [...FOR_REQUESTS, ...FOR_STEPPING_DOWN],
    play: playsFor(inRoles('leader')),
  },
  {
    ...GENERATED,
    name: 'reply-terms',
    stage: 'leader',
    title: 'Handles replies with every term, in every role',
    rule: 'All servers 2; §5.1',
    needs: [...FOR_PROBES, ...FOR_STEPPING_DOWN, 'lost-election', 'steps-down'],
    play: playsFor(REPLIES),
  },
  {
    ...GENERATED,
    name: 'timer-resets',
    stage: 'leader',
    title: 'Resets its timer for the right requests, in every role',
    rule: 'Followers 2; Candidates 3 and 4',
    needs: [
      ...FOR_SETUP,
      'gap',
      'wrong-previous-term',
      'heartbeat-resets-timer',
      'old-leader-keeps-timer',
      'refusal-keeps-timer',
    ],
    play: REPEATED_REQUESTS.map(playRepeatedRequest),
  },
  {
    ...GENERATED,
    name: 'commands-need-leader',
    stage: 'leader',
    title: 'Appends a command only as leader',
    rule: 'Leaders 2; All servers 2',
    needs: [...FOR_PROBES, ...FOR_STEPPING_DOWN, 'gap', 'steps-down'],
    options: ['--submit'],
    play: [playCommandAtStart, ...BEFORE_COMMAND.map(play('command'))],
  },
  {
    ...GENERATED,
    name: 'reply-orders',
    stage: 'leader',
    title: 'Commits the right entries, even if replies arrive out of order',
    rule: 'Leaders 3 and 4',
    needs: ['commits-older-entries', 'match-index'],
    options: ['--submit'],
    play: [playStaggeredReplies, ...REPLICATIONS.map(playReplication)],
  },
];

export const TABLE_DISK_CASE: Case = {
  ...GENERATED,
  name: 'saves-every-change',
  stage: 'disk',
  title: 'Remembers its state after every kind of message',
  rule: 'Persistent state',
  needs: [...FOR_REQUESTS, 'keeps-log', 'steps-down', 'saves-own-vote', 'saves-log'],
  options: ['--durable'],
  play: [...REQUESTS, ...REPLIES].filter(mayChangeSavedState).map(play('restart')),
};
