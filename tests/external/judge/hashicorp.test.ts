import { describe, expect, it } from 'vitest';
import { judgeTexts, parseTraceTexts } from '../../support/traces.js';

/** Lines of a log, with a server's number and message. */
const log = (...lines: readonly (readonly [server: number, level: string, text: string])[]) =>
  lines
    .map(([server, level, text], i) => {
      const self = text.replace('SELF', `"Node at 192.0.2.${server}:8300 [Raft]"`);
      return `2026-01-02T10:00:00.${i}00Z [${level}]  raft: ${self}`;
    })
    .join('\n');

const candidateLine = (server: number, term: number) =>
  [server, 'INFO', `entering candidate state: node=SELF term=${term}`] as const;
const leaderLine = (server: number) =>
  [server, 'INFO', 'entering leader state: leader=SELF'] as const;
const preVoteLine = (server: number, term: number) =>
  [server, 'DEBUG', `pre-voting for self: term=${term} id=srv${server}`] as const;

/** The candidate and the leader of each term. */
const termsIn = (text: string) =>
  parseTraceTexts(text).recordings[0]?.steps.flatMap(({ event, state: { currentTerm, role } }) =>
    event === 'timeout' || role === 'leader' ? `${event} ${role} ${currentTerm}` : [],
  );

describe('a log of hashicorp/raft', () => {
  it('does not start a term for a pre-vote that keeps failing', () => {
    const text = log(
      candidateLine(1, 3),
      preVoteLine(1, 3),
      candidateLine(1, 3),
      preVoteLine(1, 3),
      candidateLine(2, 3),
      leaderLine(2),
    );
    expect(judgeTexts(text).findings).toEqual([]);
    // Only the leader has started the term.
    expect(termsIn(text)).toEqual(['timeout leader 3']);
  });

  it('has no findings when the log level hides the pre-votes', () => {
    expect(
      judgeTexts(log(candidateLine(1, 3), candidateLine(1, 3), candidateLine(1, 4), leaderLine(1)))
        .findings,
    ).toEqual([]);
  });

  it('breaks Election Safety when two servers lead one term', () => {
    const text = log(
      candidateLine(1, 3),
      preVoteLine(1, 3),
      candidateLine(2, 3),
      preVoteLine(2, 3),
      leaderLine(1),
      leaderLine(2),
    );
    expect(judgeTexts(text).violations).toMatchObject([{ property: 'election-safety', term: 3 }]);
  });
});
