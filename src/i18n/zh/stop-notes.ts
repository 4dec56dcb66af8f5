import type { enStopNotes } from '../en/stop-notes.js';

export const zhStopNotes: typeof enStopNotes = {
  timersSet: (servers) => `本例指定了 ${servers} 的选举计时器`,
  timers: (timers) => `剩余时间分别是 ${timers}。`,
  timer: (node, ms) => `${ms} 毫秒（${node}）`,
  forReader: {
    'user-killed': '{nodes} 宕机。',
    'user-killed-leader': '领导者 {nodes} 宕机。',
    'user-frozen': '{nodes} 被冻结。',
    'user-frozen-leader': '领导者 {nodes} 被冻结。',
    'user-restarted': '{nodes} 重启。',
    'user-thawed': '{nodes} 恢复运行。',
    'user-cut-off': '{nodes} 被隔离。',
    'user-cut-off-leader': '领导者 {nodes} 被隔离。',
    'user-cut-off-with-leader': '领导者 {leader} 和 {nodes} 被隔离。',
    'repeated-link-cut': '{count} 条链路被切断。',
    'repeated-link-healed': '{count} 条链路已恢复。',
    'repeated-message-dropped': '{count} 条消息被丢弃。',
  },
};
