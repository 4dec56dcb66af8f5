/** Texts for the view that shows only what one node knows about the cluster. */
export const enNodeKnowledge = {
  title: (id: string) => `The cluster as ${id} sees it.`,
  why: 'You see this server’s state. For the others, you see only what they told it, and how long ago. Anything it cannot know is faded.',
  down: (id: string) => `${id} is down: it knows nothing.`,
  downWhy:
    'What it knew about the others was only in memory. After a restart, it knows only what is on its disk until it hears from the others.',
  /** A label below a node, where there is little room. */
  heard: (ms: string) => `heard ${ms} ms ago`,
  now: 'heard just now',
  nowShort: 'just now',
  ago: (ms: string) => `${ms} ms ago`,
  never: 'nothing heard yet',
  neverLately: (ms: string) => `nothing heard for ${ms} ms`,
  unheard: 'no news',
  noReply: 'no reply',
  role: 'Unknown',
  silent: {
    'connection-refused': (ms: string) => `connection refused ${ms} ms ago`,
    'connection-reset': (ms: string) => `connection reset ${ms} ms ago`,
    'bad-answer': (ms: string) => `unreadable reply ${ms} ms ago`,
    'timed-out': (ms: string) => `timed out ${ms} ms ago`,
  },
  unknown: '?',
  others: 'What it knows about the others',
  asWhat: (role: string, term: number) => `${role}, term ${term}`,
  inTerm: (term: number) => `term ${term}`,
  votedFor: (id: string) => `voted for ${id}`,
  holds: (index: number) => `has the same log up to entry ${index}`,
  ends: (index: number) => (index === 0 ? 'its log is empty' : `its log ends at index ${index}`),
  reaches: (index: number) => `its log reaches index ${index}`,
  committed: (index: number) =>
    index === 0
      ? 'knows of no committed entry'
      : `knows that the log is committed up to entry ${index}`,
  list: (parts: readonly string[]) => parts.join(', '),
  cell: (index: number) => `index ${index}: an entry it has not seen`,
  /** Labels for a server's membership, according to the viewing node's configuration. */
  places: {
    voter: 'a voter',
    old: 'only an old voter',
    new: 'only a new voter',
    learner: 'a learner',
    none: 'not a known member',
  },
  row: (id: string, what: string) => `${id}, as far as is known: ${what}`,
};

export type NodeKnowledgeWords = typeof enNodeKnowledge;
