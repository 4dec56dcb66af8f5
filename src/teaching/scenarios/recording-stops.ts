import type { BuiltInTraceName } from './built-in-trace-loaders.js';
import type { ScenarioStopFields } from './scenario-stops.js';

/** The story of each recording that comes with the page. `from`, in ms, skips the silence before its first event. */
export const RECORDING_STOPS: Readonly<
  Record<
    BuiltInTraceName,
    Required<Pick<ScenarioStopFields, 'stops' | 'end'>> & { readonly from: number }
  >
> = {
  'real-etcd': {
    from: 4822,
    stops: [
      {
        at: 5900,
        name: { en: 'S1 is elected', zh: 'S1 当选' },
        title: {
          en: 'S1 wins the first election, with S3’s vote.',
          zh: 'S1 得到 S3 的选票，赢得第一次选举',
        },
        why: {
          en: 'etcd asks for pre-votes before each election. This cluster is slowed down: a message takes about 300 ms.',
          zh: 'etcd 每次选举之前先请求预投票。这个集群放慢了速度：一条消息约需 300 毫秒。',
        },
        expect: [
          { leader: 'S1', term: 2 },
          { role: 'follower', on: ['S3'], term: 2 },
        ],
      },
      {
        at: 10_600,
        name: { en: 'x = 1 is committed', zh: 'x = 1 已提交' },
        title: {
          en: 'A client writes x = 1, and all three servers commit it.',
          zh: '客户端写入 x = 1，三台服务器都已提交',
        },
        why: {
          en: 'It is entry 9. etcd wrote the first eight itself: its members, a no-op and its version.',
          zh: '它是条目 9。前八个条目是 etcd 自己写入的：成员信息、空操作条目和版本。',
        },
        expect: [
          { committed: 'SET x = 1', on: 3 },
          { log: [1, 1, 1, 2, 2, 2, 2, 2, 'SET x = 1'], on: 3 },
        ],
      },
      {
        at: 11_900,
        name: { en: 'S1 crashes', zh: 'S1 宕机' },
        title: { en: 'The leader’s process is killed.', zh: '领导者的进程被终止' },
        why: {
          en: 'S2 and S3 both have x = 1. They wait for heartbeats until their election timers run out.',
          zh: 'S2 和 S3 都存有 x = 1。它们继续等待心跳，直到选举计时器到期。',
        },
        expect: [
          { role: 'down', on: ['S1'] },
          { role: 'follower', on: ['S2', 'S3'] },
          { stored: 'SET x = 1', on: ['S2', 'S3'] },
        ],
      },
      {
        at: 19_200,
        name: { en: 'The vote splits', zh: '选票分裂' },
        title: {
          en: 'S2 and S3 time out together, and the vote splits.',
          zh: 'S2 和 S3 几乎同时超时，选票分裂',
        },
        why: {
          en: 'Each passed the pre-vote, then voted for itself in term 3. Pre-vote does not prevent a split vote.',
          zh: '它们都通过了预投票，然后在任期 3 各投自己一票。预投票不能避免选票分裂。',
        },
        expect: [{ role: 'candidate', on: ['S2', 'S3'], term: 3 }, { leader: null }],
      },
      {
        at: 24_100,
        name: { en: 'S3 is elected', zh: 'S3 当选' },
        title: {
          en: 'This time S3 times out first, and wins term 4.',
          zh: '这次 S3 先超时，当选任期 4 的领导者',
        },
        why: {
          en: 'New random timeouts settled it. S3 has every committed entry, so x = 1 is safe.',
          zh: '新的随机超时打破了僵局。S3 存有全部已提交的条目，所以 x = 1 不会丢失。',
        },
        expect: [
          { leader: 'S3', term: 4 },
          { committed: 'SET x = 1', on: ['S3'] },
        ],
      },
    ],
    end: {
      at: 29_400,
      title: {
        en: 'A real etcd loses its leader, but no data.',
        zh: '真实的 etcd 失去了领导者，但没有丢失数据',
      },
      why: {
        en: 'S1 has restarted as a follower and caught up. All three servers have committed x = 1 and the later write, x = 2.',
        zh: 'S1 重启后成为跟随者，并已追上日志。三台服务器都提交了 x = 1 和后来写入的 x = 2。',
      },
      expect: [
        { role: 'follower', on: ['S1'], term: 4 },
        { committed: 'SET x = 1', on: 3 },
        { committed: 'SET x = 2', on: 3 },
      ],
    },
  },
};
