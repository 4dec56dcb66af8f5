import type { CapabilityName } from '../../core/raft/capabilities.js';
import type { MembershipChangeWords } from '../en/membership-change.js';
import { zhCapabilityNames } from './capability-names.js';

const and = (ids: readonly string[]) => ids.join('、');
const or = (ids: readonly string[]) => ids.join(' 或 ');
function someOf(count: number, ids: readonly string[]): string {
  if (count === 1) return or(ids);
  return count === ids.length ? and(ids) : `${and(ids)} 中的 ${count} 台`;
}

const namesOf = (names: readonly CapabilityName[]) =>
  and(names.map((name) => zhCapabilityNames[name]));

export const zhMembershipChange: MembershipChangeWords = {
  sets: { old: '旧成员', new: '新成员', only: '投票成员' },
  count: (count, size) => `${count}/${size}`,
  counts: {
    servers: (ids) => `：${ids.join(' ')}`,
    votes: (count, size) => `${count}/${size} 票`,
    confirmed: (count, size) => `${count}/${size} 已确认`,
    copies: (count, size) => `${count}/${size} 份副本`,
    enough: '已过半数',
    needs: (needed) => `需要 ${needed} 台`,
    enoughFor: (id) => `对 ${id} 已足够`,
    neededBy: (id, needed) => `${id} 需要 ${needed} 台`,
    votesFor: (id) => `支持 ${id}`,
    majority: (needed, size) => `需要 ${needed}/${size}`,
    unusedBy: (id) => [`${id} 未采用`, ''],
    inWords: (set, count, needed) => `${and(set)}：已有 ${count} 台，过半数需要 ${needed} 台。`,
  },
  usesInWords: (sets) => `采用的配置是 ${sets.map(and).join(' 加 ')}`,
  parts: { learner: '学习者', outsider: '集群外', removed: '前成员' },
  noTimer: '不计时',
  entries: (has, of) => `${has}/${of} 个条目`,
  draft: {
    label: '成员变更',
    choose: '请点击要加入或离开的服务器',
    title: ({ joining, learning, leaving }) =>
      [
        joining.length > 0 && `${and(joining)} 将加入`,
        learning.length > 0 && `${and(learning)} 将成为学习者`,
        leaving.length > 0 && `${and(leaving)} 将离开`,
      ]
        .filter(Boolean)
        .join('，'),
    hint: '点击服务器即可添加或移除。开始变更之前，集群不会改变。',
    needs: (names) => `这次变更需要一个开启了${namesOf(names)}的新集群。`,
    getsData: '新集群会得到已提交的写入，其他条目、任期和故障都不保留。',
    startsEmpty: '数据太多，无法重新写入，所以新集群的日志是空的。',
    liveLacks: (names) => `这些服务器启动时没有开启${namesOf(names)}。`,
    changesHistory: '多一台服务器会改变这次运行的历史，因此会启动一个新集群。',
    noVoters: '集群至少要有一个投票成员。',
    noLeader: '只有正在运行的领导者才能变更成员。',
    stuck: (leader, ids) => `变更会卡住，因为 ${leader} 收不到 ${and(ids)} 的应答。`,
    vital: (ids) => `变更可以完成，但 ${and(ids)} 必须始终能应答。`,
    start: '开始变更',
    restart: '在新集群中开始变更',
    anyway: '仍然试一试',
    effects: {
      voter: '将加入',
      learner: '当学习者',
      outsider: '将离开',
      restart: '将重启',
      none: '不加入',
    },
    newServer: '新服务器',
    voters: '投票成员',
    learners: '学习者',
    asLearner: (id) => `${id} 作为学习者（不计入多数派）`,
    addAnother: '添加服务器',
    catchUp: '先以学习者身份追赶日志',
    phases: {
      copy: (ids) => [`${and(ids)} 接收日志`, '学习者不计入多数派'],
      learners: () => ['变更学习者', '投票成员不变'],
      joint: () => ['旧 + 新', '两组都要同意'],
      new: () => ['新配置', '不再需要旧配置同意'],
      add: (ids) => [`添加 ${and(ids)}`, '立即计入多数派'],
      remove: (ids) => [`移除 ${and(ids)}`, '从此不计入多数派'],
    },
  },
  majorities: {
    first: '第一组',
    second: '第二组',
    pickFirst: (needed, all) => `选出一个多数派：共 ${all} 台服务器，任选 ${needed} 台。`,
    pickSecond: '现在再选一个多数派。',
    avoid: (ids) => `不选 ${and(ids)}，你能做到吗？`,
    shared: (ids) => `${and(ids)} 同时在两组里。`,
    always: (left, needed) =>
      `两个多数派总有重叠：第一组之外只剩 ${left} 台，而第二组需要 ${needed} 台。`,
    again: '换两组再试',
  },
  bet: {
    title: '哪些服务器就够了？',
    ask: (index) => `条目 ${index} 存到哪些服务器上就能提交？请点选`,
    about: (old, next) => `成员正从 ${and(old)} 变更为 ${and(next)}。`,
    servers: '存有该条目的服务器',
    leads: (id) => `${id} 是领导者，已经存有该条目。`,
    has: '存有',
    check: '检查我的选择',
    right: '对，两组都已过半数',
    wrong: {
      old: '不够，旧成员未过半数',
      new: '不够，新成员未过半数',
      both: '不够，两组都未过半数',
    },
    lacks: (more, ids) => `还需要 ${someOf(more, ids)}。`,
    spare: (ids) => `即使去掉 ${or(ids)} 也够。`,
    doubt: (count, all) => `共 ${all} 台服务器，任意 ${count} 个确认就能提交吗？`,
    apart: '新旧成员合起来算已过半数，但两组必须分别计数。试试这几种组合。',
    example: (ids, answer) => `${ids.join(' ')}：${answer}`,
    examples: { enough: '够', few: '不够', open: '？' },
    all: '显示全部答案',
    show: '在运行中验证',
    goOn: '继续',
    again: '再猜一次',
    tried: (ids) => `已退回刚追加该条目的时刻，并划分网络：领导者这边只有 ${and(ids)}。`,
    outcomes: {
      open: (id, index) => `${id} 还没有把条目 ${index} 标记为已提交。`,
      committed: (id, index) => `${id} 已提交条目 ${index}。`,
      helped: (id, index) => `${id} 已提交条目 ${index}，不过有些你没选的服务器也收到了它。`,
      stuck: (id, index) => `你选的服务器都存有条目 ${index}，${id} 仍然不能提交。`,
      deposed: (id) => `${id} 在此期间失去了领导权。`,
    },
  },
};
