import type { BranchesWords } from '../en/branches.js';

export const zhBranches: BranchesWords = {
  name: '分支名称',
  start: '从开头起',
  from: (ms) => `自 ${ms} 毫秒起`,
  here: '当前分支',
  goTo: (name) => `转到“${name}”`,
  rename: (name) => `重命名“${name}”`,
  compareWith: (name) => `与“${name}”比较`,
  remove: (name) => `删除“${name}”`,
  note: '回到之前的某个时刻再操作，会产生新的分支；原来的分支仍然保留。',
  compare: {
    title: '同一时刻的两个分支',
    parting: (ms, event) => `两个分支在 ${ms} 毫秒、第 ${event} 个事件后分开。`,
    shorter: (ms) => `另一个分支到 ${ms} 毫秒为止，这里显示它最后的状态。`,
    at: (ms) => `${ms} 毫秒时`,
    role: '角色',
    roleIn: (role, term) => `${role}，任期 ${term}`,
    nobody: '无',
    empty: '空',
    same: '此刻两个分支没有差异。',
  },
};
