import { describe, expect, it } from 'vitest';
import { findWrongMessage } from '../../../src/node/check/messages/judge-messages.js';
import type { TranscriptEvent } from '../../../src/node/check/messages/transcript.js';

/* These are orders of messages and correct designs that the simulated and the mutated servers do not produce. */

const entries = (...terms: number[]) => terms.map((term) => ({ term, command: `SET k = ${term}` }));
const event = (kind: string, exchange: object) => ({ kind, exchange, step: 0 }) as TranscriptEvent;
const RESTART: TranscriptEvent[] = [{ kind: 'restarted', step: 0 }];

const append = (
  term: number,
  [prevLogIndex, prevLogTerm] = [0, 0],
  terms: number[] = [],
  leaderCommit = 0,
) => ({
  path: '/append_entries',
  request: { term, prevLogIndex, prevLogTerm, entries: entries(...terms), leaderCommit },
});
const vote = (term: number, [lastLogIndex, lastLogTerm] = [0, 0]) => ({
  path: '/request_vote',
  request: { term, lastLogIndex, lastLogTerm },
});
type Message = ReturnType<typeof append | typeof vote>;

const replyTo = ({ path, request }: Message, isAccepted: boolean, term = request.term) =>
  path === '/request_vote' ? { term, voteGranted: isAccepted } : { term, success: isAccepted };
const received = (message: Message, isAccepted: boolean, term?: number) => [
  event('received', {
    ...message,
    from: 'S2',
    to: 'S1',
    reply: replyTo(message, isAccepted, term),
  }),
];
const sent = (message: Message) => [
  event('sent', { ...message, from: 'S1', to: 'S3', reply: null }),
];
function confirmed(message: Message, to = 'S2') {
  const exchange = { ...message, from: 'S1', to, reply: replyTo(message, true) };
  return [event('sent', exchange), event('answered', exchange)];
}

const judge = (...events: TranscriptEvent[][]) =>
  findWrongMessage(events.flat(), 3, 'hidden')?.observed ?? null;
const hasTwoEntries = received(append(1, [0, 0], [1, 1]), true);
const leadsTerm2 = [...hasTwoEntries, ...confirmed(vote(2, [2, 1]))];

describe('findWrongMessage', () => {
  it('allows requests that arrive after the node has moved on', () => {
    const overwritten = received(append(3, [0, 0], [3]), true);
    expect(
      judge(leadsTerm2, overwritten, sent(append(2, [2, 1])), sent(vote(2, [2, 1]))),
    ).toBeNull();
    expect(judge(leadsTerm2, overwritten, sent(append(2, [1, 2])))).toMatch(/does not match/);
  });

  it('allows a RequestVote with a newer log only once its election may be over', () => {
    const lostTo = (term: number) => [
      ...sent(vote(1)),
      ...received(append(term, [0, 0], [term]), true),
    ];
    expect(judge(lostTo(1), sent(vote(1, [1, 1])))).toBeNull();
    expect(judge(lostTo(2), sent(vote(1, [1, 2])))).toBeNull();
    expect(judge(confirmed(vote(1)), sent(vote(1, [1, 1])))).toBeNull();
    expect(judge(sent(vote(1, [1, 2])), lostTo(2))).toMatch(/must end at index 0/);
    expect(judge(lostTo(1), sent(vote(2)))).toMatch(/must end at index 1/);
  });

  it('names an AppendEntries that mixes an old term with what a newer leader has sent', () => {
    const replaced = received(append(3, [2, 1], [3], 2), true);
    const committing = (index: number) => sent(append(2, [2, 1], [], index));
    expect(judge(leadsTerm2, replaced, committing(2))).toMatch(/old term with the commitIndex/);
    expect(judge(leadsTerm2, replaced, sent(append(2, [2, 1], [3])))).toMatch(
      /old term with the log/,
    );
    expect(judge(leadsTerm2, replaced, sent(append(2, [3, 3])))).toMatch(/old term with the log/);
    expect(judge(leadsTerm2, committing(2), replaced)).toMatch(/before any follower had replied/);
    expect(judge(leadsTerm2, replaced, committing(3))).toMatch(/before any follower had replied/);
  });

  it('does not count a vote that is given after the AppendEntries has arrived', () => {
    const [asked, answered] = confirmed(vote(1));
    expect(judge([asked!], sent(append(1)), [answered!])).toMatch(/only 1 of 3 votes/);
  });

  it('allows entries that a leader has not sent, but none from a term that it did not lead', () => {
    expect(judge(leadsTerm2, sent(vote(3, [4, 2])))).toBeNull();
    expect(judge(hasTwoEntries, sent(vote(2, [2, 1])), sent(vote(3, [3, 2])))).toMatch(
      /must end at index 2/,
    );
  });

  it('allows a crash to lose a leader’s own entries, unless it has acknowledged them to another leader', () => {
    const hasOwnEntry = [...leadsTerm2, ...sent(append(2, [2, 1], [2]))];
    const withoutIt = sent(vote(4, [2, 1]));
    expect(judge(hasOwnEntry, RESTART, withoutIt)).toBeNull();
    expect(judge(hasOwnEntry, received(append(3, [3, 2]), true), RESTART, withoutIt)).toMatch(
      /^After a restart/,
    );
  });

  it('allows deleting an entry that a rejected request contradicts, but no earlier one', () => {
    const rejected = received(append(3, [2, 2]), false);
    expect(judge(hasTwoEntries, rejected, sent(vote(4, [1, 1])))).toBeNull();
    expect(judge(hasTwoEntries, rejected, sent(vote(4)))).toMatch(/lastLogIndex 0/);
  });

  it('allows committing an older term’s entry only once every server has it', () => {
    const heartbeat = append(2, [2, 1]);
    const commit = sent(append(2, [2, 1], [], 2));
    expect(judge(leadsTerm2, confirmed(heartbeat), commit)).toMatch(/from an older term/);
    expect(judge(leadsTerm2, confirmed(heartbeat), confirmed(heartbeat, 'S3'), commit)).toBeNull();
  });

  it('allows ignoring a candidate’s term, but not a leader’s', () => {
    expect(judge(hasTwoEntries, received(vote(5, [2, 1]), false, 1))).toBeNull();
    expect(judge(hasTwoEntries, received(append(5, [9, 4]), false, 1))).toMatch(
      /older term than the request/,
    );
  });

  it('reports only a mix-up of commands if the node may hide them', () => {
    const stored = [...received(append(2, [0, 0], [1, 2]), true), ...confirmed(vote(3, [2, 2]))];
    const sending = (command: string) => {
      const message = append(3, [1, 1], [2]);
      return sent({ ...message, request: { ...message.request, entries: [{ term: 2, command }] } });
    };
    expect(judge(stored, sending('{"op":"set"}'))).toBeNull();
    expect(judge(stored, sending('SET k = 1'))).toMatch(/entry 2 with the command "SET k = 1"/);
  });

  it('judges nothing after a request without a reply', () => {
    const unanswered = [event('received', { ...append(1, [0, 0], [1]), reply: null })];
    expect(judge(unanswered, sent(vote(2, [1, 1])))).toBeNull();
  });
});
