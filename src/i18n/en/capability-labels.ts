import { formatMs } from '../format-ms.js';

/** Labels and controls of the capabilities. */
export const enCapabilityLabels = {
  asking: (term: number) => `pre-vote for term ${term}`,
  handing: (id: string) => `hands over to ${id}`,
  lease: (ms: number) => (ms > 0 ? `lease ${formatMs(ms)} ms` : 'no lease'),
  readIndex: (index: number) => `read index\u00A0${index}`,
  retry: (client: string, sequence: number) => `Retry ${client} #${sequence}`,
  read: 'How to read',
  ways: {
    log: 'through the log',
    index: 'by ReadIndex',
    lease: 'by lease',
    local: 'locally (may be stale)',
  },
};

export type CapabilityLabelWords = typeof enCapabilityLabels;
