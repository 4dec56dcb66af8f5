import type { CapabilityLabelWords } from '../en/capability-labels.js';
import { formatMs } from '../format-ms.js';

export const zhCapabilityLabels: CapabilityLabelWords = {
  asking: (term) => `预投票：任期 ${term}`,
  handing: (id) => `正在转移给 ${id}`,
  lease: (ms) => (ms > 0 ? `租约 ${formatMs(ms)} ms` : '没有租约'),
  readIndex: (index) => `ReadIndex ${index}`,
  retry: (client, sequence) => `重试 ${client} #${sequence}`,
  read: '读取方式',
  ways: { log: '通过日志', index: 'ReadIndex', lease: '租约读', local: '本地读（可能过期）' },
};
