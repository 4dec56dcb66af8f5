/** Each headline, with the line that its server's complete log must have. `#` is a name or number, and `$1` the server. */
const EVIDENCE = [
  ['# starts in term #.', 'newRaft $1 .* term: $2,'],
  [
    'The file shows nothing more from # until it restarts. When it stopped is not recorded.',
    'newRaft $1 .* term: [1-9]',
  ],
  ['# updates its list of voters.', '$1 switched to configuration'],
  ['# becomes (?:a|the) # in term #.', '$1 became $2 at term $3\n'],
  ['# starts a pre-vote.', '$1 became pre-candidate'],
  ['# asks # for a vote in term #.', 'sent MsgVote request to $2 at term $3\n'],
  ['# asks # for a pre-vote.', 'sent MsgPreVote request to $2'],
  ['# gives its vote to # in term #.', 'cast MsgVote for $2 .* at term $3\n'],
  ['# gives its pre-vote to #.', 'cast MsgPreVote for $2'],
  [
    '# rejects #’s request for a vote in term #. It has already voted in this term.',
    'vote: \\w{9,}. rejected MsgVote from $2 .* at term $3\n',
  ],
  [
    '# rejects #’s request for a vote in term #. \\2’s log is behind: it ends with entry # from term #, and \\1’s ends with entry # from term #.',
    'logterm: $7, index: $6, vote: 0. rejected MsgVote from $2 .logterm: $5, index: $4. at term $3\n',
  ],
  [
    '# rejects #’s request for a pre-vote. \\2’s log is behind: it ends with entry # from term #, and \\1’s ends with entry # from term #.',
    'logterm: $6, index: $5, .* rejected MsgPreVote from $2 .logterm: $4, index: $3. ',
  ],
  ['# learns that # has refused its pre-vote.', 'MsgPreVoteResp rejection from $2'],
  [
    '# ignores #’s request for a (?:(pre)-)?vote. As far as \\1 knows, the cluster still has a leader.',
    'ignored Msg$3Vote from $2 .*lease is not expired',
  ],
  ['# receives #’s vote in term #.', 'received MsgVoteResp from $2 at term $3\n'],
  ['# receives #’s pre-vote.', 'received MsgPreVoteResp from $2'],
  ['# learns that # has refused its vote in term #.', 'MsgVoteResp rejection from $2 at term $3\n'],
  [
    '# hears of a higher term from #, and is now a follower in term #.',
    'higher term from $2 .term: $3.\n.*became follower at term $3\n',
  ],
  ['# ignores a message that # sent in an earlier term.', 'lower term from $2'],
  [
    '# learns that # is the leader in term #.',
    '(elected leader|changed leader .* to) $2 at term $3\n',
  ],
  ['# no longer regards # as the leader.', 'lost leader $2'],
  ['# steps down, because it has not heard from a majority.', 'quorum is not active'],
  ['# fails to reach #.', 'peer $2 became inactive'],
] as const;

/** True if the complete logs prove a headline. An unknown sentence counts as unproven. */
export const isProven = (headline: string, complete: readonly string[]): boolean =>
  EVIDENCE.some(([sentence, line]) => {
    const pattern = new RegExp(`^${sentence.replaceAll('#', String.raw`(\w+)`)}$`);
    const server = pattern.exec(headline)?.[1];
    const log = server && complete.find((text) => text.includes(`newRaft ${server} `));
    return log !== undefined && new RegExp(headline.replace(pattern, line), 'i').test(log);
  });
