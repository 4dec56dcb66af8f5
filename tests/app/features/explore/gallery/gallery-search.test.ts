import { describe, expect, it } from 'vitest';
import { loadGallerySearch } from '../../../../../src/app/features/explore/gallery/gallery-search.js';
import { questionWords } from '../../../../../src/i18n/catalogs/questions.js';
import { QUESTION_NAMES } from '../../../../../src/teaching/scenarios/learner-questions.js';

const search = await loadGallerySearch();
const runDescriptions = (query: string, count = 3) =>
  search(query)
    .entries.slice(0, count)
    .map(({ runDescription }) => runDescription);

/** Common questions in other words than the page's, their usual keywords, and the question that answers them. */
const COMMON = [
  [
    'What happens if the leader crashes before the entry is committed?',
    'leader crashes before commit',
    'crash-before-commit',
  ],
  [
    'What if the leader commits and crashes before telling the followers?',
    'leader crashes after commit',
    'crash-after-commit',
  ],
  ["Why can't a leader commit entries from a previous term?", 'previous term', 'previous-term'],
  ['Can there be two leaders at the same time?', 'split brain', 'two-leaders'],
  ['What happens in a network partition?', 'network partition', 'partition'],
  [
    'What happens when a partitioned node rejoins with a higher term?',
    'rejoin higher term',
    'rejoin',
  ],
  ['Can a node with an outdated log become leader?', 'outdated log', 'outdated-log'],
  ['Why not elect the server with the longest log?', 'longest log', 'longest-log'],
  ['What happens if two candidates get the same number of votes?', 'split vote', 'tie'],
  ['Why are election timeouts randomized?', 'randomized timeout', 'random-timeouts'],
  ['Why does Raft need an odd number of nodes?', 'odd number', 'odd-number'],
  ['How does a server know how many servers there are?', 'list of members', 'how-many'],
  ['How many nodes can fail?', 'quorum', 'how-many'],
  ['What happens to uncommitted entries?', 'uncommitted', 'uncommitted'],
  ['How does a follower know that an entry is committed?', 'follower commit', 'follower-commits'],
  ['What is the difference between commitIndex and lastApplied?', 'lastApplied', 'commit-index'],
  ['Why do we need both nextIndex and matchIndex?', 'matchIndex', 'match-index'],
  ['Why must votedFor and currentTerm be persisted?', 'persist', 'persist'],
  ['Why is commitIndex not persisted?', 'commitIndex volatile', 'restart'],
  ['Can I read from a follower?', 'stale read', 'follower-read'],
  ['Why does a new leader append a no-op?', 'no-op', 'no-op'],
  ['Can a command be executed twice if the client retries?', 'duplicate request', 'retry'],
  ['How does the client find the leader?', 'redirect', 'find-leader'],
  ['How does a crashed follower catch up?', 'follower catch up', 'catch-up'],
  ['How do I add or remove a node?', 'add node', 'add-server'],
  ['what does a follower do', 'role of followers', 'roles'],
  ['What is a candidate?', '跟随者的作用', 'roles'],
  ['Does the log grow forever?', 'log compaction', 'log-grows'],
] as const;

describe('The search', () => {
  it.each([
    ['Two candidates were both elected leader', 'question/two-leaders'],
    ['Describe the disjoint majorities problem', 'question/joint-consensus'],
    ['splitbrain', 'question/two-leaders'],
    ['What if no one is elected?', 'question/tie'],
    ['splitvote', 'scenario/split-after-crash'],
  ])('answers “%s” with %s', (query, answer) => {
    expect(runDescriptions(query)).toContain(answer);
  });

  it.each([
    ['leader ignores higher term in AppendEntries reply', 'bug/reply-term-ignored'],
    ['Describe the disjoint majorities problem', 'scenario/two-majorities'],
    ['my leader has learners counted in the majority', 'bug/learner-counted'],
    ['server log always truncated at prevLogIndex', 'bug/always-truncates'],
  ])('ranks the close title for “%s” above questions with its common words', (query, title) => {
    expect(runDescriptions(query, 1)).toEqual([title]);
  });

  it.each(['split vote', 'Split Vote', '选票分裂'])(
    'finds the split vote among five servers first for “%s”',
    (query) => {
      expect(runDescriptions(query, 1)).toEqual(['scenario/split-after-crash']);
      expect(runDescriptions(query)).toContain('scenario/split-vote');
    },
  );

  it.each([
    'replicated state machine',
    'What is a replicated state machine?',
    'state machine replication',
    'Figure 1',
    '复制状态机',
    '状态机复制',
  ])('finds Figure 1 first for “%s”', (query) => {
    expect(runDescriptions(query, 1)).toEqual(['scenario/figure-1']);
  });

  it.each([
    'can a restarted server vote twice?',
    'does a server remember its vote after a restart?',
    'can a node vote again after a crash',
    '服务器重启后会投两次票吗',
    '重启后还记得投过票吗',
  ])('finds why votes are on disk, and its scenario, for “%s”', (query) => {
    expect(runDescriptions(query, 2)).toEqual([
      'question/persist',
      expect.stringMatching(/two-votes(?!-)/),
    ]);
  });

  it.each(COMMON)(
    'answers “%s” first, and finds it by “%s”',
    { tags: 'slow' },
    (question, keywords, name) => {
      expect(runDescriptions(question, 1)).toEqual([`question/${name}`]);
      expect(runDescriptions(keywords)).toContain(`question/${name}`);
      expect([search(question).isAnswered, search(keywords).isAnswered]).toEqual([true, true]);
    },
  );

  it.each(['en', 'zh'] as const)(
    'ranks each question first when its text is typed in %s',
    { tags: 'slow' },
    (language) => {
      const { questions } = questionWords[language];
      expect(
        QUESTION_NAMES.flatMap((name) => runDescriptions(questions[name].question, 1)),
      ).toEqual(QUESTION_NAMES.map((name) => `question/${name}`));
    },
  );

  it.each([
    ['what is raft', 'question/raft'],
    ['脑裂', 'question/two-leaders'],
    ['日志复制', 'question/write'],
    ['选主', 'question/who-leads'],
    ['未提交', 'question/uncommitted'],
    ['持久化', 'question/persist'],
    ['乱序', 'question/out-of-order'],
    ['日志压缩', 'question/log-grows'],
    ['主节点挂了怎么办', 'question/leader-crashes'],
    ['raft为什么要奇数个节点', 'question/odd-number'],
    ['ＰＡＸＯＳ', 'question/paxos'],
    ['what if the master dies?!', 'question/leader-crashes'],
    ['leader crash?', 'scenario/leader-crash'],
    ['netwrok partiton', 'question/partition'],
    ['hearbeat', 'question/heartbeats'],
    ['snapsh', 'comparison/snapshots'],
    ['PreVote', 'comparison/pre-vote'],
    ['XTerm', 'comparison/fast-backup'],
    ['XIndex XLen', 'comparison/fast-backup'],
    ['fast backup', 'comparison/fast-backup'],
    ['快速回退', 'comparison/fast-backup'],
    ['etcd', 'scenario/real-etcd'],
    ['life of a write', 'lesson/write'],
    ['tickets', 'lesson/only-once'],
    ['no bounds check', 'bug/no-bounds-check'],
    ['last included term', 'definition/lastIncludedTerm'],
    ['state machine safety', 'definition/state-machine-safety'],
  ])('finds “%s”', (query, runDescription) => {
    expect(runDescriptions(query)).toContain(runDescription);
    expect(search(query).isAnswered).toBe(true);
  });

  it.each([
    'How do I bake sourdough bread?',
    'How does multi-raft sharding work?',
    'How do I encrypt traffic between nodes?',
    'multi-raft 如何分片',
  ])('has no answer to “%s”, but suggests related topics', (query) => {
    const { isAnswered, entries } = search(query);
    expect(isAnswered).toBe(false);
    expect([1, 2, 3]).toContain(entries.length);
  });

  it('links to the scenario stop with the matching text, and lists its scenario once', () => {
    const found = search('queued messages').entries.filter(
      ({ runDescription }) => runDescription === 'scenario/frozen-leader',
    );
    expect(found.map(({ place }) => place)).toEqual([{ scenario: 'frozen-leader', stop: 4 }]);
  });

  it.each(['.*[', 'what is it?', 'zzzqqq', '__proto__', 'x'.repeat(10_000)])(
    'finds nothing for symbols, filler words and nonsense (%#)',
    (query) => {
      expect(search(query).entries).toEqual([]);
    },
  );
});

it.each([
  ['選舉', '选举'],
  ['領導者', '领导者'],
  ['跟隨者', '跟随者'],
  ['候選人', '候选人'],
  ['日誌複製', '日志复制'],
  ['狀態機', '状态机'],
  ['腦裂', '脑裂'],
  ['聯合共識', '联合共识'],
  ['成員變更', '成员变更'],
  ['線性一致', '线性一致'],
  ['租約', '租约'],
  ['伺服器當機', '服务器宕机'],
  ['逾時', '超时'],
  ['叢集', '集群'],
  ['為什麼需要多數派', '为什么需要多数派'],
])(
  'The search finds the same for the Traditional Chinese %s as for %s',
  (traditional, simplified) => {
    expect(runDescriptions(traditional)).not.toEqual([]);
    expect(runDescriptions(traditional)).toEqual(runDescriptions(simplified));
  },
);

it('finds a challenge by its title, and lists challenges for the word itself', () => {
  expect(runDescriptions('Your own Figure 8')).toContain('scenario/make-figure-8');
  expect(search('challenges').entries[0]?.kind).toBe('challenge');
});
