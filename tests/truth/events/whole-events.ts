import type { Claim } from '../claims.js';
import {
  configurationIn,
  entryIn,
  isSameEntry,
  logsAgree,
  majorityOf,
  termIn,
} from '../paper-rules.js';
import { claim } from '../phrase-claims.js';
import type { Scene } from '../scene.js';

type Range = { readonly values: { readonly first: number; readonly last: number } };

const appendRequest = (scene: Scene) => scene.received('/append_entries', 'request')!.request;

/** The reply that the event sends. It is undefined if the caller has stopped waiting. */
const sentReply = ({ after, input }: Scene) =>
  after.exchanges.find(({ id }) => id === input?.id)?.reply?.body as
    | { voteGranted?: boolean; success?: boolean }
    | undefined;

const sentEntries = (scene: Scene, node: string) =>
  scene.sentBy(node, '/append_entries').filter(({ request }) => request.entries.length > 0);

const sendsEntriesTo = (scene: Scene, node: string, followers: readonly string[]) =>
  String(
    sentEntries(scene, node)
      .map(({ to }) => to)
      .toSorted(),
  ) === String(followers.toSorted());

const commits = ({ was, is }: Scene, { node, range }: { node: string; range: Range }) =>
  was(node).commitIndex < range.values.first && range.values.last <= is(node).commitIndex;

const appends = ({ was, is }: Scene, { node, index }: { node: string; index: number }) =>
  was(node).log.length < index && index <= is(node).log.length;

function countsCopy(
  scene: Scene,
  {
    node,
    follower,
    matchIndex,
    count,
  }: { node: string; follower: string; matchIndex: number; count: number },
) {
  const voters = configurationIn(scene.is(node)).voters.flat();
  const counted = scene.holders(node, matchIndex).filter((id) => voters.includes(id));
  return (
    scene.received('/append_entries', 'reply')?.to === follower &&
    scene.was(node).leadership!.matchIndex[follower]! < matchIndex &&
    counted.includes(follower) &&
    counted.length === count
  );
}

/** The claims for the clauses of a title, and for reasons that come from several facts. */
export const wholeEventClaims: readonly Claim[] = [
  claim(
    'clause-sees-term',
    ({ was, is }, { node, to }) => was(node).currentTerm < to && to <= is(node).currentTerm,
  ),
  claim(
    'clause-steps-down',
    ({ was, is }, { node }) =>
      (was(node).leadership ?? was(node).candidacy) !== null && is(node).leadership === null,
  ),
  claim(
    'clause-concedes',
    ({ was, is }, { node }) =>
      was(node).candidacy !== null && is(node).candidacy !== was(node).candidacy,
  ),
  claim(
    'clause-starts-election',
    ({ is }, { node, term }) => is(node).currentTerm === term && is(node).votedFor === node,
  ),
  claim(
    'clause-becomes-leader',
    ({ was, is }, { node, term }) =>
      was(node).leadership === null &&
      is(node).leadership !== null &&
      is(node).currentTerm === term,
  ),
  claim(
    'clause-votes',
    ({ is, input }, { node, candidate }) =>
      input?.from === candidate && is(node).votedFor === candidate,
  ),
  claim(
    'clause-refuses-vote',
    (scene, { candidate }) =>
      scene.input?.from === candidate && sentReply(scene)?.voteGranted !== true,
  ),
  claim(
    'clause-rejects',
    (scene, { leader }) =>
      appendRequest(scene).leaderId === leader && sentReply(scene)?.success !== true,
  ),
  claim('clause-appends', appends),
  claim(
    'clause-appends-no-op',
    (scene, values) =>
      appends(scene, values) && !entryIn(scene.is(values.node).log, values.index)?.command,
  ),
  claim(
    'clause-deletes',
    (
      scene,
      {
        node,
        range: {
          values: { first, last },
        },
      },
    ) => {
      const [was, is] = [scene.was(node).log, scene.is(node).log];
      return last <= was.length && (termIn(was, first) !== termIn(is, first) || is.length < last);
    },
  ),
  claim('clause-stores', (scene, { node, leader, range }) => {
    const { leaderId, entries } = appendRequest(scene);
    const { log } = scene.is(node);
    const { last } = range.values;
    const isStored =
      last <= log.start || entries.some((entry) => isSameEntry(entry, entryIn(log, last)));
    return leaderId === leader && log !== scene.was(node).log && isStored;
  }),
  claim('clause-commits', commits),
  claim(
    'clause-learns-commit',
    (scene, values) =>
      commits(scene, values) && values.range.values.last <= appendRequest(scene).leaderCommit,
  ),
  claim(
    'clause-takes-snapshot',
    ({ was, is }, { node, lastIncludedIndex }) =>
      was(node).log.start < lastIncludedIndex && is(node).log.start === lastIncludedIndex,
  ),
  claim(
    'clause-installs-snapshot',
    (scene, { node, lastIncludedIndex }) =>
      scene.received('/install_snapshot', 'request') !== null &&
      scene.is(node).log.start === lastIncludedIndex,
  ),

  claim(
    'concedes-to',
    ({ was, is }, { node, leader }) =>
      was(node).candidacy !== null && is(node).candidacy === null && is(node).leaderId === leader,
  ),
  claim(
    'own-term-ended',
    ({ was, is }, { node, from }) =>
      was(node).currentTerm === from && is(node).currentTerm > from && is(node).leadership === null,
  ),
  claim(
    'knows-leader-now',
    ({ was, is }, { node, leader, term }) =>
      is(node).leaderId === leader &&
      (was(node).leaderId !== leader || was(node).currentTerm !== term),
  ),

  claim(
    'clock-skips',
    (scene, { node }) =>
      scene.command('beat')?.node === node && scene.command('beat')?.keepsClock !== true,
  ),
  claim('heartbeats-with-entries', (scene, { node, followers }) =>
    sendsEntriesTo(scene, node, followers),
  ),
  claim(
    'heartbeats-with-range',
    (scene, { node, followers, range: { values } }) =>
      sendsEntriesTo(scene, node, followers) &&
      sentEntries(scene, node).every(
        ({ request: { prevLogIndex, entries } }) =>
          prevLogIndex + 1 === values.first && prevLogIndex + entries.length === values.last,
      ),
  ),
  claim(
    'heartbeats-with-commit',
    (scene, { node, followers, index }) =>
      scene.is(node).commitIndex === index &&
      followers.every(
        (id) =>
          scene.is(id).commitIndex < index &&
          scene
            .sentBy(node, '/append_entries')
            .some(({ to, request }) => to === id && request.leaderCommit === index),
      ),
  ),
  claim('resends-until-confirmed', (scene, { node }) => sentEntries(scene, node).length > 0),
  claim(
    'keeps-surplus',
    (
      scene,
      {
        node,
        leader,
        range: {
          values: { first, last },
        },
      },
    ) =>
      scene.is(leader).log.length < first &&
      scene.is(node).log.length === last &&
      logsAgree(scene.was(node).log, scene.is(node).log, first, last),
  ),
  claim(
    'counts-copy',
    (scene, values) =>
      countsCopy(scene, values) && values.needed === majorityOf(scene.voterCount()),
  ),
  claim('waits-for-majority', ({ is }, { node, matchIndex }) => is(node).commitIndex < matchIndex),
  claim('counts-extra-copy', countsCopy),
  claim(
    'copy-after-commit',
    ({ was }, { node, matchIndex }) => matchIndex <= was(node).commitIndex,
  ),
];
