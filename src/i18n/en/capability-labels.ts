/** Labels and controls of the capabilities. */
export const enCapabilityLabels = {
  asking: (term: number) => `Pre-vote, term ${term}`,
  handing: (id: string) => `Hands over to ${id}`,
  lease: (ms: number) => (ms > 0 ? `Lease: ${ms} ms` : 'No lease'),
  handOver: (id: string) => `Hand over to ${id}`,
  snapshot: (id: string) => `Take a snapshot on ${id}`,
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
