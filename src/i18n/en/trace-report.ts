/** The report on a run recorded from another implementation. */
export const enTraceReport = {
  /** Notes for the recordings that come with the page. */
  watch: {
    'real-etcd':
      'Three real etcd members elect a leader, which is then killed. Watch the other two choose a new leader. A member asks for pre-votes before it starts an election.',
  },
  verdict: {
    title: 'Compared with the paper',
    /** Headings for the first step of each severity. */
    first: {
      promise: 'The first step that correct Raft would not take',
      time: 'Safe, but slow: the first step that costs time',
      remark: 'Nothing is wrong, but this is the first odd step',
    },
    /** For servers whose name in the file is too long for the drawings. */
    called: (short: string, name: string) => `${short} is ${name}.`,
    cluster: 'Cluster',
    clusterFrom: (number: number, line: number) => `${number}, from line ${line}`,
    right: 'What should have happened',
    /** Before further places with the same problem. */
    again: 'Same problem at:',
    gaps: 'What this check leaves out',
  },
};

export type TraceReportWords = typeof enTraceReport;
