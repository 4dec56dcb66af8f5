import type { PlaybackWords } from '../en/playback.js';

export const zhPlayback: PlaybackWords = {
  none: '这次运行里还没有这类事件。',
  start: '回到开头',
  end: '到这个分支的末尾',
  ends: '开头、末尾',
  below: '下面还有',
  whole: '整个运行',
  skipQuiet: '跳过空闲时段：没有消息在途时加快播放',
  everyEvent: '在每个事件处暂停，包括心跳',
  election: { name: '选举', previous: '上一次选举', next: '下一次选举' },
  commit: { name: '提交', previous: '上一次提交', next: '下一次提交' },
  action: { name: '你的操作', previous: '你的上一次操作', next: '你的下一次操作' },
};
