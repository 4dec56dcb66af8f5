import type { ClientStatusWords } from '../en/client-status.js';

export const zhClientStatus: ClientStatusWords = {
  waits: '等待中',
  done: '已完成',
  doneCommand: (command) => `${command} 完成`,
  'not-leader': (leader) => (leader === undefined ? '被拒绝' : `请改发给 ${leader}`),
  'no-leader': '没有领导者',
  rejected: '被拒绝',
  overwritten: '已被覆盖',
  unreachable: '连不上领导者',
  transferring: '正在转移领导权',
  'outcome-unknown': '结果未知',
  'old-sequence': '序列号已过期',
  'connection-refused': '没有应答',
  'connection-reset': '没有应答',
  'bad-answer': '没有应答',
  'timed-out': '不再等待',
  inWords: (name, id, command, state) => `客户端 ${name} 向 ${id} 发送 ${command}：${state}`,

  value: (key, value) => (value === null ? `没有 ${key}` : `${key} 是 ${value}`),
  stale: (value) => `${value}（旧值）`,
  doneWith: (value) => `已完成，${value}`,
  numbered: (command, sequence) => `${command}（序列号 ${sequence}）`,
  at: (id) => `访问 ${id} 的客户端`,
  retry: '重试',
  attempt: (tries) => `第 ${tries} 次`,
};
