import { describe, expect, it } from 'vitest';
import { judged, readAll } from '../../support/traces.js';

/** Lines of a log, with a server's number and message. */
const log = (...lines: readonly (readonly [server: number, level: string, text: string])[]) =>
  lines
    .map(([server, level, text], i) => {
      const self = text.replace('SELF', `"Node at 192.0.2.${server}:8300 [Raft]"`);
      return `2026-01-02T10:00:0${i}.000Z [${level}]  raft: ${self}`;
    })
    .join('\n');

const stands = (server: number, term: number) =>
  [server, 'INFO', `entering candidate state: node=SELF term=${term}`] as const;
const leads = (server: number) => [server, 'INFO', 'entering leader state: leader=SELF'] as const;
const asks = (server: number, term: number) =>
  [server, 'DEBUG', `pre-voting for self: term=${term} id=srv${server}`] as const;

/** The candidate and the leader of each term. */
const termsIn = (text: string) =>
  readAll(text).recordings[0]?.steps.flatMap(({ event, state: { currentTerm, role } }) =>
    event === 'timeout' || role === 'leader' ? `${event} ${role} ${currentTerm}` : [],
  );

describe('a log of hashicorp/raft', () => {
  it('does not start a term for a pre-vote that keeps failing', () => {
    const text = log(stands(1, 3), asks(1, 3), stands(1, 3), asks(1, 3), stands(2, 3), leads(2));
    expect(judged(text).findings).toEqual([]);
    // Only the leader has started the term.
    expect(termsIn(text)).toEqual(['timeout leader 3']);
  });

  it('has no findings when the log level hides the pre-votes', () => {
    expect(judged(log(stands(1, 3), stands(1, 3), stands(1, 4), leads(1))).findings).toEqual([]);
  });

  it('breaks Election Safety when two servers lead one term', () => {
    const text = log(stands(1, 3), asks(1, 3), stands(2, 3), asks(2, 3), leads(1), leads(2));
    expect(judged(text).harms).toMatchObject([{ promise: 'election-safety', term: 3 }]);
  });
});
