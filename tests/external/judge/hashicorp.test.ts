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

const voteLine = (id: string, tally: number) =>
  [1, 'DEBUG', `vote granted: from=${id} term=2 tally=${tally}`] as const;
const membersLine = (verb: string, id: string, server = 1) =>
  [
    server,
    'INFO',
    `${verb} configuration: servers="[{Suffrage:Voter ID:${id} Address:192.0.2.${server}:8300}]"`,
  ] as const;

describe('a server of hashicorp/raft', () => {
  const votes = [voteLine('alpha', 1), voteLine('beta', 2)];
  const election = [candidateLine(1, 2), ...votes];

  it.each([
    ['a later configuration', 'alpha', [log(...election, membersLine('updating', 'alpha'))]],
    [
      'another file',
      'alpha',
      [
        log(...election),
        log(
          membersLine('initial', 'beta', 2),
          membersLine('updating', 'alpha'),
          candidateLine(2, 3),
        ),
      ],
    ],
    [
      'its vote for itself',
      'alpha',
      [log(candidateLine(1, 2), [1, 'DEBUG', 'voting for self: term=2 id=alpha'], ...votes)],
    ],
    [
      'its vote before a win',
      'alpha',
      [log([1, 'DEBUG', 'voting for self: term=2 id=alpha'], ...votes, leaderLine(1))],
    ],
    ['only the tally', '192.0.2.1:8300', [log(...election)]],
  ])('has one name and one vote if %s shows its ID', (_, name, files) => {
    const { servers, steps } = parseTraceTexts(...files).recordings[0]!;
    expect(servers).toEqual([name, 'beta']);
    expect(steps.flatMap(({ peer }) => peer ?? [])).toEqual(['beta']);
  });

  it.each([
    ['term=2 tally=2', '05.000'],
    ['tally=2', '01.900'],
  ])('leads its term after "election won: %s" at %s s', (values, seconds) => {
    const files = [1, 2].map((server) =>
      [
        log(membersLine('initial', `c${server}`, server), candidateLine(server, 2)),
        log([server, 'INFO', `election won: ${values}`], leaderLine(server)).replaceAll(
          /00\.\d+Z/g,
          `${seconds}Z`,
        ),
      ].join('\n'),
    );
    expect(judgeTexts(...files).violations).toMatchObject([{ term: 2 }]);
  });
});

describe('"election won"', () => {
  const won = [1, 'INFO', 'election won: term=5 tally=2'] as const;

  it.each([
    ['ends the log', [won]],
    ['is followed by the new role', [won, leaderLine(1)]],
  ])('makes a leader once if it %s', (_, lines) => {
    expect(termsIn(log(candidateLine(1, 5), ...lines))).toEqual([
      'timeout candidate 5',
      'other leader 5',
    ]);
  });

  it.each([
    ['two servers could have written it', candidateLine(2, 5)],
    ['the candidate has left that term', candidateLine(1, 6)],
  ])('makes no leader if %s', (_, line) => {
    expect(termsIn(log(candidateLine(1, 5), line, won))?.join()).not.toContain('leader');
  });
});
