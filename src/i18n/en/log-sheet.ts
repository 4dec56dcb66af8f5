/** The sheet "Ask about any logs". Its answers are in `log-answers.ts`. */
export const enLogSheet = {
  task: (servers: number) => `${servers} servers have these logs. What can you tell?`,
  taskHint:
    'Each number is the term of an entry. Work out the three answers, then check them one by one.',
  slide: { change: 'Change the logs', back: 'Back', next: 'Next' },
  logs: 'The logs',
  howTo: 'Type or paste terms. Click an entry to raise its term.',
  logOf: (server: string) => `${server}’s log`,
  empty: 'empty',
  term: (term: number) => `term ${term}`,
  server: 'Server',
  addServer: 'Add a server',
  removeServer: (server: string) => `Remove ${server}`,
  examples: 'Examples',
  isExample: 'This is an example, not your run.',
  exampleNames: {
    'figure-6': 'Figure 6: committed entries',
    'figure-7': 'Figure 7: a new leader’s followers',
    'figure-8': 'Figure 8 (c): a majority is not enough',
  },
  clear: 'Clear all',
  clearLog: (server: string) => `Clear ${server}’s log`,
  refused: 'This input was not accepted.',
  discard: 'Discard this input',
  pastedText: 'The pasted text',
  closeText: 'Hide the text',
  /** The lines that tell the reader of logs what the two numbers of an entry are. */
  pairHeadings: ['(index, term)', '(term, index)', '(term, command)'],
  readAs: (heading: string) => `Read as ${heading}`,
  correctFirst: 'There is no answer until the input is corrected.',
  unread: {
    title: 'Does this text change the answers?',
    why: 'The highlighted text cannot be checked. First remove any row that does not vote, and mark any crash.',
    crashes: 'If it says that a server is down, mark that server:',
    others:
      'If a row is not a voting server, such as a learner or a heading, remove it with its ×. At least three must remain. If a log lacks entries, such as those in a snapshot, add them.',
    ignore: 'Answer for the logs as shown',
    notShared: 'These logs can be shared once you have checked what is highlighted.',
  },
  added: {
    mark: 'not given',
    withheld: 'To get this answer, type each missing log, or confirm that it is empty.',
    confirm: (servers: readonly string[]) =>
      servers.length === 1
        ? `${servers[0]}’s log is empty`
        : `The logs of ${servers.join(' and ')} are empty`,
  },
  earlierEntries: (count: number) => (count === 1 ? '1 earlier entry' : `${count} earlier entries`),
  working: 'Working out the answer…',
  options: 'Terms and roles',
  currentTerms: 'currentTerm',
  currentTermsHint: 'One number for all servers, or one for each, with - if it is unknown.',
  any: 'any',
  leader: 'Leader',
  notGiven: 'not given',
  crashed: 'Crashed',
  questions: {
    occur: 'Can these logs occur?',
    elect: 'Who can be elected?',
    safe: 'Which entries are safe?',
  },
  yes: 'Yes',
  no: 'No',
  withheld: 'There is an answer only for logs that can occur.',
  leads: (server: string, term: number) => `term ${term} · ${server} leads`,
  voter: 'Vote of',
  result: 'Result',
  votes: (granted: number, servers: number) => `${granted} of ${servers} votes`,
  votesFor: (server: string) => `Votes for ${server}`,
  winsLater: (server: string) => `${server} can still win a later election with this log.`,
  why: 'Why?',
  showHow: 'Show how',
  noEntries: 'These logs have no entries yet.',
  continueFromHere: 'Continue from here',
  leaderCrashed: (server: string) =>
    `${server} has crashed, so the run continues without a leader.`,
  notKept: (parts: readonly string[]) => `Not kept if you continue: ${parts.join(', ')}.`,
  setupParts: {
    memoryOnly: 'running without disks',
    spareServers: 'spare servers',
    bugs: 'bugs and edited rules',
  },
  hideAnswers: 'Hide the answers',
  showAnswer: 'Show the answer',
  shareHint: 'Share gives you a link or a picture of this sheet, with the answers shown or hidden.',
};

export type LogSheetWords = typeof enLogSheet;
