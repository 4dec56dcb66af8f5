import type { SettingsWords } from '../en/settings.js';

export const zhSettings: SettingsWords = {
  heartbeat: '心跳间隔',
  electionMin: '选举超时，从',
  electionMax: '到',
  latencyMin: '延迟，从',
  latencyMax: '到',
  loss: '丢包',
  ms: 'ms',
  percent: '%',
  timersNote: '已在运行的计时器不受影响，之后启动的才用新值。',
  latencyNote: '延迟按单程计算。已在途中的消息不受影响。',
  heartbeatTooSlow:
    '心跳间隔已达到或超过选举超时的下限，所以即使领导者正常，跟随者也可能发起选举。',
  limits: (min, max) => `${min} 到 ${max}`,
  reset: '恢复默认值',
};
