/* Claims about why a server holds back. They use only the received message and the server's variables. */
import type { Claim } from '../claims.js';
import { termIn } from '../paper-rules.js';
import { claim } from '../phrase-claims.js';
import type { Scene } from '../scene.js';

const requestOf = (scene: Scene) => scene.received('/append_entries', 'request')!.request;
const replyOf = (scene: Scene) => scene.received('/append_entries', 'reply')!;
const endOf = ({ prevLogIndex, entries }: ReturnType<typeof requestOf>) =>
  prevLogIndex + entries.length;

function commitsOnly(
  scene: Scene,
  { node, leaderCommit, end }: { node: string; leaderCommit: number; end: number },
) {
  const request = requestOf(scene);
  return (
    request.leaderCommit === leaderCommit &&
    endOf(request) === end &&
    end < leaderCommit &&
    scene.is(node).commitIndex === end
  );
}

export const restraintClaims: readonly Claim[] = [
  claim('proves-match-up-to', commitsOnly),
  claim('proves-no-match', (scene, values) => commitsOnly(scene, { ...values, end: 0 })),
  claim('keeps-later-entries', (scene, { node, range: { values } }) => {
    const [{ prevLogIndex, entries }, { log }] = [requestOf(scene), scene.was(node)];
    return (
      entries.every(({ term }, i) => [term, null].includes(termIn(log, prevLogIndex + 1 + i))) &&
      values.first === prevLogIndex + entries.length + 1 &&
      values.last === log.length &&
      scene.is(node).log.length === log.length
    );
  }),
  claim('commit-index-stays', (scene, { node, commitIndex }) => {
    const request = requestOf(scene);
    return (
      [scene.was(node), scene.is(node)].every((one) => one.commitIndex === commitIndex) &&
      (request.leaderCommit < commitIndex || endOf(request) < commitIndex)
    );
  }),
  claim(
    'reply-confirms-less',
    (scene, { node, follower, matchIndex }) =>
      replyOf(scene).to === follower &&
      endOf(replyOf(scene).request) < matchIndex &&
      scene.was(node).leadership?.matchIndex[follower] === matchIndex,
  ),
  claim('copies-of-older-term', ({ is }, { node, index, term, currentTerm }) => {
    const leader = is(node);
    return (
      termIn(leader.log, index) === term &&
      term < currentTerm &&
      leader.currentTerm === currentTerm &&
      leader.commitIndex < index
    );
  }),
  claim(
    'ignores-rejection',
    (scene, { node, follower }) =>
      replyOf(scene).to === follower &&
      !replyOf(scene).reply.success &&
      scene.was(node).leadership?.nextIndex[follower] ===
        scene.is(node).leadership?.nextIndex[follower],
  ),
  claim('rejection-is-old', (scene, { node, follower, prevLogIndex }) => {
    const { request, sentAt, skippedMs = 0 } = replyOf(scene);
    const { nextIndex, sent } = scene.was(node).leadership!;
    const hasMovedOn =
      nextIndex[follower] !== prevLogIndex + 1 || sent[follower]!.at >= sentAt - skippedMs;
    return request.prevLogIndex === prevLogIndex && hasMovedOn;
  }),
];
