/** The report on a run recorded from another implementation. */
export const enTraceReport = {
  /** Notes for the recordings that come with the page. */
  watch: {
    'real-etcd':
      'Three real etcd servers, slowed down so that you can watch. Each message is delayed by about 300 ms, and the election timeout is 5 seconds instead of etcd’s usual 1 second.',
  },
  ownEntries: {
    'real-etcd':
      'Most entries are etcd’s own: “S1 joins” adds a member, “S1 is ready” announces it after each start, and “version 3.5” sets the cluster’s version.',
  },
  simulated: (ms: string) =>
    `This branch leaves the recording at ${ms} ms. The rest is simulated: these servers follow the paper, and the real ones might have acted differently.`,
  verdict: {
    title: 'Compared with the paper',
    /** Headings for the first step of each severity. */
    first: {
      promise: 'The first step that correct Raft would not take',
      time: 'Safe, but slow: the first step that costs time',
      remark: 'Nothing is wrong, but this is the first odd step',
    },
    /** Explains the short name given to a server whose name in the file is too long for the diagrams. */
    called: (short: string, name: string) => `${short} is ${name}.`,
    countsFromZero:
      'The recording and this report count entries from 0. The rest of the page counts them from 1.',
    /** The question about servers that start again, and its two answers. */
    splitQuestion: 'What happens where the servers start again?',
    newCluster: 'A new cluster begins',
    sameCluster: 'The same cluster continues',
    noDisk: 'My servers have no disk',
    cluster: 'Cluster',
    clusterFrom: (number: number, line: number) => `${number}, from line ${line}`,
    right: 'What should have happened',
    /** The label before the list of further locations with the same problem. */
    again: 'Same problem at:',
    gaps: 'What this check leaves out',
  },
};

export type TraceReportWords = typeof enTraceReport;
